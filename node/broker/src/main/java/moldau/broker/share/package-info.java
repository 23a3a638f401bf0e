/// Queues (share groups, KIP-932) where the records are: at the leaders of partitions.
///
/// Read `HostedShare` first: it puts a `state.share.SharePartition` on a log, and has its changes written by the
/// share coordinator (`ShareStates`). `ShareSessions` knows what each member fetches, `ShareReading` is one fetch
/// under way. `QueueRetention` keeps delayed jobs from expiring. Nothing else here runs before a member asks.
package moldau.broker.share;
