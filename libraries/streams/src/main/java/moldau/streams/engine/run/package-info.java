/// An application at work: threads, its consumer group, internal topics, changelogs, the state
/// directory.
///
/// Read [moldau.streams.engine.run.TaskLoop], which is one thread from its start to its end; what it asks
/// of the cluster's groups is in [moldau.streams.engine.group].
package moldau.streams.engine.run;
