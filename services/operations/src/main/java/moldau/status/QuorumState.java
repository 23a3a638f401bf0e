package moldau.status;

import java.util.List;

/// The quorum as one node knows it.
///
/// @param leader the active controller; -1 if the node knows of none
public record QuorumState(int leader, int epoch, List<Integer> voters) {}
