package moldau.broker.api;

import moldau.broker.config.Configs;
import moldau.broker.coordinator.GroupCoordinators;
import moldau.broker.coordinator.ProducerIds;
import moldau.broker.coordinator.TransactionCoordinators;
import moldau.broker.share.ShareLoop;
import moldau.broker.storage.LogMoves;

/// What handlers find on each shard beside its partitions. A list has one for each, in the shards' order; what
/// is in it may be used on that shard's loop alone.
///
/// @param participation says whether the shard's partitions take part in a transaction
public record Local(
        Configs configs, GroupCoordinators groups, ProducerIds producerIds, TransactionCoordinators transactions,
        Participation participation, LogMoves moves, ShareLoop shares) {}
