package moldau.broker.share;

import java.util.function.BooleanSupplier;
import moldau.state.share.SharePartition;
import moldau.state.share.SharePartitionKey;

/// Exposes a share partition to a [moldau.base.Witness], which compares it with what its coordinator has stored.
public record ObservedShare(SharePartitionKey key, SharePartition live, BooleanSupplier isEnded) {}
