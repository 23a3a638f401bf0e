/// The metrics of an instance and its threads, tasks and stores, with Kafka's names, groups and tags.
///
/// Recording only adds to plain fields; means and rates are computed on read. Metrics that read the clock for each
/// record exist only with `metrics.recording.level=DEBUG`. Read [moldau.streams.engine.metrics.InstanceMetrics] first.
package moldau.streams.engine.metrics;
