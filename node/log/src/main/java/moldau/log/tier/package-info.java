/// Remote storage for logs (KIP-405). The classes that decide do no I/O: [moldau.log.tier.TierCatalog] replays the
/// records of `__remote_log_metadata`, [moldau.log.tier.TierMap] says which segment serves which offsets, and
/// [moldau.log.tier.TierExpiry] what may be deleted. The blocking ones use an [moldau.base.objectstore.ObjectStore], in
/// the layout of [moldau.log.tier.SegmentObjects].
package moldau.log.tier;
