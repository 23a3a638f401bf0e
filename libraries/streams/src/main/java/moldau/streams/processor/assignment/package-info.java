/// The API for custom task assignment. Implement [TaskAssignor], and name it in `task.assignor.class`.
package moldau.streams.processor.assignment;
