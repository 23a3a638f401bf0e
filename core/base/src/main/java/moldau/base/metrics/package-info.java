/// Recording and reporting of metrics.
///
/// The hot path writes [Counter] and [Histogram], which are plain fields of one event loop, without locks or garbage. A
/// reader sums the parts of all loops in [Readings], and only then computes [Recent] histograms and [Rate]s.
///
/// A [Metric] has the name of Apache Kafka's MBean, from which [Exposition] derives the name for Prometheus.
package moldau.base.metrics;
