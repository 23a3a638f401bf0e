/// Group membership with the classic protocol or that of KIP-848, and the partition assignors. Start with
/// [moldau.client.engine.group.GroupMember].
package moldau.client.engine.group;
