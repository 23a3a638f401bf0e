/// What is done to logs by the clock, a bounded amount at a time.
///
/// [LogUpkeep] applies retention and flushes, [Compactor] compacts, [CheckpointWriter] notes how far each log is
/// synced, committed and clean, and [Scrubber] reads all logs now and then to find what has rotted on the disk.
package moldau.broker.upkeep;
