package moldau.client.admin;

/// A static member, by its `group.instance.id`.
public record MemberToRemove(String groupInstanceId) {}
