/// Stores in the words programs use: what can be read and written, and how stores are made
/// ([Stores]). What they are made of is in `moldau.streams.engine.store`.
package moldau.streams.state;
