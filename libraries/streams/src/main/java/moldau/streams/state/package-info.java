/// The interfaces of state stores, and [Stores], which creates them. The implementation is in
/// `moldau.streams.engine.store`.
package moldau.streams.state;
