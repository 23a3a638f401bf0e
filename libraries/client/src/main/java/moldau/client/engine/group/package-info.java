/// Being a member of a group, by the classic protocol or that of KIP-848, and sharing partitions out.
/// Read [moldau.client.engine.group.GroupMember].
package moldau.client.engine.group;
