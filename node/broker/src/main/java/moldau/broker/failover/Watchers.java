package moldau.broker.failover;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;

/// Says who watches whom. Each broker is watched by the next few in the order of ids, so the cost for a node does not
/// grow with the cluster. Those in other racks come first, because a rack may fail as a whole.
final class Watchers {
    /// How many brokers watch each one. The controller needs two reports, and one watcher may be down.
    private static final int OF_EACH = 3;
    /// A smaller cluster has no partition that could spare a replica.
    private static final int BROKERS_MIN = 3;

    private Watchers() {}

    /// Whether the cluster has enough brokers that take part in fast failover, and `self` is one of them.
    static boolean includes(ClusterImage image, int self) {
        List<BrokerImage> all = takingPart(image);
        return all.size() >= BROKERS_MIN && all.contains(image.broker(self));
    }

    /// Fenced brokers are watched too, since a suspect stays out for as long as its peers cannot reach it.
    static List<BrokerImage> watchedBy(ClusterImage image, int self) {
        if (!includes(image, self)) return List.of();
        List<BrokerImage> all = takingPart(image);
        return all.stream().filter(each -> all.stream()
                .filter(watcher -> watcher != each && !watcher.fenced())
                .sorted(nearest(each))
                .limit(OF_EACH)
                .anyMatch(watcher -> watcher.id() == self)).toList();
    }

    private static Comparator<BrokerImage> nearest(BrokerImage watched) {
        return Comparator.comparing((BrokerImage each) -> each.rack() != null && each.rack().equals(watched.rack()))
                .thenComparing(each -> each.id() < watched.id())
                .thenComparingInt(BrokerImage::id);
    }

    private static List<BrokerImage> takingPart(ClusterImage image) {
        var all = new ArrayList<BrokerImage>();
        image.brokers().each((_, each) -> {
            if (each.hasFastFailover()) all.add(each);
        });
        return all;
    }
}
