/// The built-in windows and suppression buffers.
package moldau.streams.kstream.internals;
