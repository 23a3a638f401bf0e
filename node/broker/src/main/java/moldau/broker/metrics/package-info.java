/// What is read of partitions, connections and the cluster when somebody asks for metrics: nothing here is
/// kept or counted. What only a loop may look at is taken there as plain records ([PartitionFigures]); names are
/// made of them by whoever asks, so that a loop is held up as shortly as possible.
///
/// What is counted all the time lies where it happens: `connection.RequestMeters`, `partition.Traffic`.
package moldau.broker.metrics;
