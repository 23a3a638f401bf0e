/// Places this broker's logs in its log directories, and opens, moves and closes them.
///
/// [DataDirectories] are the broker's `log.dirs`, and [ReplicaPlaces] chooses among them. [AssignedPartitions] gives a
/// shard the replicas that the metadata assigns to it: [LogOpener] opens and creates logs, and [LogCloser] closes them
/// at shutdown.
///
/// [LogMoves] moves replicas between directories. For each [LogMove], [MoveCopier] fills a future log, and
/// [MoveHandover] swaps it in.
package moldau.broker.storage;
