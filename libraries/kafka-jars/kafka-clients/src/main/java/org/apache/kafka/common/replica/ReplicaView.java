package org.apache.kafka.common.replica;

import java.util.Comparator;
import org.apache.kafka.common.Node;

/// A replica as its leader sees it.
public interface ReplicaView {
    Node endpoint();

    long logEndOffset();

    long timeSinceLastCaughtUpMs();

    /// Orders replicas from the least to the most caught-up.
    static Comparator<ReplicaView> comparator() {
        return Comparator.comparingLong(ReplicaView::logEndOffset)
                .thenComparing(ReplicaView::timeSinceLastCaughtUpMs, Comparator.reverseOrder())
                .thenComparingInt(each -> each.endpoint().id());
    }

    record DefaultReplicaView(Node endpoint, long logEndOffset, long timeSinceLastCaughtUpMs) implements ReplicaView {}
}
