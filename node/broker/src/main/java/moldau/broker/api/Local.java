package moldau.broker.api;

import java.util.List;
import moldau.broker.config.Configs;
import moldau.broker.coordinator.GroupCoordinators;
import moldau.broker.coordinator.LeaderBounds;
import moldau.broker.coordinator.ProducerIds;
import moldau.broker.coordinator.TransactionCoordinators;
import moldau.broker.coordinator.UnreadSurvey;
import moldau.broker.partition.Shards;
import moldau.broker.share.ShareLoop;
import moldau.broker.storage.LogMoves;

/// The coordinators and other services of one shard that handlers use. They may be used only on that shard's event
/// loop. Lists of these are indexed by shard.
///
/// @param participation verifies that the shard's partitions are part of a transaction
public record Local(
        Configs configs, GroupCoordinators groups, ProducerIds producerIds, TransactionCoordinators transactions,
        Participation participation, LogMoves moves, ShareLoop shares, LeaderBounds leaders) {

    public static UnreadSurvey unreadSurvey(Shards shards, List<Local> locals) {
        return new UnreadSurvey(
                shards, each -> locals.get(each).groups, each -> locals.get(each).shares.coordinators());
    }
}
