/// Periodic maintenance of logs, in bounded steps.
///
/// [LogUpkeep] applies retention and flushes, [Compactor] compacts, [CheckpointWriter] records how far each log is
/// flushed, committed and compacted, [StartCheckpoints] has deleted records stay deleted, and [Scrubber] reads all logs
/// periodically to find corruption. [ReaderHolds] has a retention that nobody has set wait for groups.
package moldau.broker.upkeep;
