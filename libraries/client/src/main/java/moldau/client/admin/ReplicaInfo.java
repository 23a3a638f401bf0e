package moldau.client.admin;

/// A replica in a log directory.
///
/// @param offsetLag how many records it lacks
/// @param isFuture whether it is being copied from another directory, whose replica it will replace
public record ReplicaInfo(long size, long offsetLag, boolean isFuture) {}
