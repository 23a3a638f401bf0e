/// Classic groups, whose members assign partitions themselves: JoinGroup, SyncGroup, Heartbeat and LeaveGroup.
///
/// Begin with `ClassicGroup` (what a group is) and `Rebalances` (how it gets from one generation to the next).
package moldau.state.group.classic;
