/// The remote tier of logs (KIP-405). What decides does no I/O: [moldau.log.tier.TierCatalog] folds the records of
/// `__remote_log_metadata`, [moldau.log.tier.TierMap] says which segment serves which offsets, and
/// [moldau.log.tier.TierExpiry] what may go. What blocks stands on an [moldau.base.objectstore.ObjectStore], in the
/// layout of [moldau.log.tier.SegmentObjects].
package moldau.log.tier;
