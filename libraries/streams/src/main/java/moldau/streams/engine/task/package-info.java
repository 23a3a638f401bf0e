/// A sub-topology at work on one partition number: a machine without threads, network or clock.
/// Read [StreamTask] first.
package moldau.streams.engine.task;
