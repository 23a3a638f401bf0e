/// The partition leader's part of share groups (KIP-932).
///
/// Read `HostedShare` first: it connects a `state.share.SharePartition` to a log, and persists its changes through the
/// share coordinator (`ShareStates`). `ShareSessions` knows what each member fetches, and `ShareReading` is one fetch
/// in progress. `QueueRetention` keeps delayed jobs from expiring. Nothing else here runs before a request arrives.
package moldau.broker.share;
