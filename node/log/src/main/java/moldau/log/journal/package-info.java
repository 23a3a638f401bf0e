/// The journal of a log directory, by which one flush serves the small writes of all its logs.
///
/// Appends go to their segments as ever. [moldau.log.journal.Journal] then copies the new bytes of all waiting logs
/// into one [moldau.log.journal.Block], and flushes that. After a crash, [moldau.log.journal.Replay] writes them back
/// to their places before any log opens, which gives only what a luckier writeback would have left.
///
/// One rule makes that safe: **while the file of a [moldau.log.journal.Key] exists, every entry with that key is true
/// of its segment** (I128). So any entries can be replayed, in any order and any number of times.
/// [moldau.log.journal.Space] decides when the journal grows, and when its files are used again.
package moldau.log.journal;
