/// For programs that decide themselves which instance runs which task: a [TaskAssignor], named in
/// `task.assignor.class`.
package moldau.streams.processor.assignment;
