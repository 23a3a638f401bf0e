package moldau.broker.tier;

import java.util.function.Predicate;
import moldau.log.tier.TierCatalog;
import moldau.log.tier.TieredId;
import moldau.wire.Uuid;

/// One loop's catalog as a [moldau.base.Witness] sees it, who compares it with a replay of the remote log metadata.
///
/// @param covers tells the partitions that belong to that loop
public record ObservedCatalog(TierCatalog live, Uuid topicId, Predicate<TieredId> covers) {}
