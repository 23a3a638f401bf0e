package moldau.client.admin;

/// @param offsetLag how many records it lacks
/// @param isFuture whether it is being copied from another directory, to take the place of the one there
public record ReplicaInfo(long size, long offsetLag, boolean isFuture) {}
