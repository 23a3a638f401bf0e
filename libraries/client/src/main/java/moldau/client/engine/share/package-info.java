/// A worker of a queue: a member of a share group (KIP-932).
///
/// Read `ShareWorker` first. It runs on the program's thread, fetches through one `LeaderSession` for each broker, and
/// hands out `Handout`s, which remember what is said of each record. `ShareMember` sends heartbeats on the loop.
package moldau.client.engine.share;
