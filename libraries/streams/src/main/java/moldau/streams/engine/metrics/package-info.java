/// What an instance, its threads, tasks and stores count, under Kafka's names, groups and tags.
///
/// A record costs additions to plain fields; means and rates are worked out when somebody reads. What needs the clock
/// for each record is there with `metrics.recording.level=DEBUG` only.
/// Read [moldau.streams.engine.metrics.InstanceMetrics] first.
package moldau.streams.engine.metrics;
