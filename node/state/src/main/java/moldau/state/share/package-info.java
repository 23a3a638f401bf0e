/// Queues (share groups, KIP-932): what became of each record of a partition, as one group sees it.
///
/// Two machines. `SharePartition` lives with the partition's leader: it hands records to members, keeps their
/// locks and counts deliveries. `ShareCoordinator` lives on `__share_group_state` and remembers what the leader
/// tells it, so that the next leader goes on from there. Who is in a group is a matter of `state.group`.
///
/// `Acquisition` is one member's taking of records. Records that wait for their time or their key stay in the log:
/// `Backlog` says when to read them again, within the node's `QueueMemory`.
package moldau.state.share;
