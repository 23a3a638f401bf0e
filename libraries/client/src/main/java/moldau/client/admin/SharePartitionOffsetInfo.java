package moldau.client.admin;

import java.util.Optional;

/// A share group's progress in one partition.
///
/// @param startOffset the offset before which all records are finished
/// @param lag the number of unfinished records
public record SharePartitionOffsetInfo(long startOffset, Optional<Integer> leaderEpoch, Optional<Long> lag) {}
