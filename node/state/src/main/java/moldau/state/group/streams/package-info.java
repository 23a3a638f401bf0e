/// The members of streams groups (KIP-1071). Topologies and the assignment of tasks are in `moldau.state.streams`.
///
/// Begin with `StreamsMembers`.
package moldau.state.group.streams;
