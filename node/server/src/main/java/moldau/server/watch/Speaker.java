package moldau.server.watch;

import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;

/// The one broker that tells what concerns the whole cluster. It is the one that registered first of those that
/// serve: one that comes back, and has missed what happened, does not take the word from one that has not.
public final class Speaker {
    static final int NOBODY = -1;

    private Speaker() {}

    /// Its id; -1 if no broker serves.
    public static int of(ClusterImage image) {
        BrokerImage first = null;
        for (var entry : image.brokers()) {
            BrokerImage each = entry.getValue();
            if (each.isActive() && (first == null || each.epoch() < first.epoch())) first = each;
        }
        return first == null ? NOBODY : first.id();
    }
}
