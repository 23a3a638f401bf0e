package moldau.broker.share;

import java.util.function.BooleanSupplier;
import moldau.state.share.SharePartition;
import moldau.state.share.SharePartitionKey;

/// A share partition as a [moldau.base.Witness] sees it, who compares it with what its coordinator has stored.
public record ObservedShare(SharePartitionKey key, SharePartition live, BooleanSupplier isEnded) {}
