package moldau.broker.tier;

import java.util.function.Predicate;
import moldau.log.tier.TierCatalog;
import moldau.log.tier.TieredId;
import moldau.wire.Uuid;

/// Exposes one loop's catalog to a [moldau.base.Witness], which compares it with a replay of the remote log metadata.
///
/// @param covers selects the partitions that belong to that loop
public record ObservedCatalog(TierCatalog live, Uuid topicId, Predicate<TieredId> covers) {}
