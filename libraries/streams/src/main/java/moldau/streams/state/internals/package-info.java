/// The one word that kinds of queryable stores need from inside the library.
package moldau.streams.state.internals;
