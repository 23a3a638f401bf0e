/// Generates the data directories of a cluster that has run for years on Apache Kafka, so that tests need not begin
/// with an empty one. Begin with [moldau.trials.past.ClusterPast].
package moldau.trials.past;
