/// Tiered storage on a broker: the drivers of `moldau.log.tier`. [moldau.broker.tier.BrokerTier] has the store and its
/// threads, [moldau.broker.tier.ShardTier] is what one loop runs; there `TieredPartition` serves readers and
/// `TierLeader` copies and deletes.
package moldau.broker.tier;
