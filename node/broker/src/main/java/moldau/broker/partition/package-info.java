/// The partitions of this broker: each a log, its leadership and those who wait for it.
///
/// A [Shard] is what one data loop owns; [Partition] is the unit of everything; [Waiters] wait for an
/// offset, [Watchers] for any news. Appends are gathered while a turn reads requests and written
/// together by [Shard#writeGathered]; only then is anything answered. Under `moldau.durability=fsync`
/// the high watermark follows [Syncing], one fsync for all that arrived during the one before.
/// [FlushScheduler] starts the flushes of all partitions at the end of a turn.
///
/// Where logs lie and how they are opened is in `storage`, what is done to them by the clock in `upkeep`; both
/// build on this package, and hear of partitions as a [Component].
///
/// Cost of an append: no copy, no allocation but the waiter of an `acks=all` request; one write a
/// turn and partition.
package moldau.broker.partition;
