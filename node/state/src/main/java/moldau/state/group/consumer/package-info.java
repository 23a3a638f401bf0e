/// Consumer groups (KIP-848), whose partitions the coordinator assigns, and the migration from and to classic groups.
///
/// Begin with `ConsumerHeartbeats`.
package moldau.state.group.consumer;
