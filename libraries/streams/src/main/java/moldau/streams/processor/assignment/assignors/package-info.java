/// Assignors that `task.assignor.class` may name.
package moldau.streams.processor.assignment.assignors;
