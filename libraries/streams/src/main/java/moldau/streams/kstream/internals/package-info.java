/// The windows the library makes itself.
package moldau.streams.kstream.internals;
