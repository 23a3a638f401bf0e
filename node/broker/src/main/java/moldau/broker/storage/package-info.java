/// Where the logs of this broker lie, and how they come and go.
///
/// [DataDirectories] are the broker's `log.dirs`; [ReplicaPlaces] chooses among them. [AssignedPartitions] makes a
/// shard hold what the metadata assigns to it: [LogOpener] opens and makes logs, [LogCloser] closes them at a stop.
///
/// [LogMoves] brings replicas to other directories: [MoveCopier] fills a copy of the log, [MoveHandover] gives it
/// the log's place; a [LogMove] is one of them.
package moldau.broker.storage;
