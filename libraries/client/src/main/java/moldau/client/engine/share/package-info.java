/// The engine of the share consumer (KIP-932).
///
/// Start with `ShareWorker`. It runs on the program's thread, and fetches through one `LeaderSession` per broker. A
/// `InFlightBatch` tracks the acknowledgements of acquired records. `ShareMember` sends heartbeats on the event loop.
package moldau.client.engine.share;
