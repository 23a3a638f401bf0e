/// What is counted, and how it is told.
///
/// The side that works writes [Counter] and [Histogram]: plain fields of one loop, without locks or
/// garbage. The side that asks adds up the parts of all loops in [Readings], and works out there what takes
/// time to know: [Recent] spreads, [Rate]s. Nobody asks, nothing is worked out.
///
/// A [Metric] has the name that Apache Kafka gives it as an MBean; [Exposition] makes of it the names that
/// Prometheus knows.
package moldau.base.metrics;
