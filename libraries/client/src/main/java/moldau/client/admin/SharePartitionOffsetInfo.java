package moldau.client.admin;

import java.util.Optional;

/// How far a share group is with a partition.
///
/// @param startOffset all records before it are finished
/// @param lag how many records are not
public record SharePartitionOffsetInfo(long startOffset, Optional<Integer> leaderEpoch, Optional<Long> lag) {}
