/// Copies topics from another cluster, with their offsets. A mirrored partition has an ordinary leader that fills its
/// log by fetching, so followers, readers and remote storage see nothing new.
///
/// [moldau.broker.mirror.MirrorLoop] is what one event loop runs. There, `SourceFetcher` fetches for each
/// `MirroredPartition` that the loop leads. One broker also runs a `MirrorManager` for each mirror, which copies
/// topics, groups, ACLs and quotas, and carries out the `Promotion`.
package moldau.broker.mirror;
