/// The runtime of an application: its threads, consumer group, internal topics, changelogs and state directory.
///
/// Read [moldau.streams.engine.run.TaskLoop], the main loop of a stream thread, first. The group protocols and task
/// assignment are in [moldau.streams.engine.group].
package moldau.streams.engine.run;
