/// The metrics of partitions, connections and the cluster that are computed on demand. An event loop only copies its
/// state into plain records such as [PartitionFigures]. The caller's thread builds the named metrics, so that the loop
/// is barely delayed.
///
/// Continuous counters are kept where the events happen: `connection.RequestMeters`, `partition.Traffic`.
package moldau.broker.metrics;
