package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import moldau.state.cluster.ClusterImage;

/// The [Terms] of one topic that brokers act on: a change is in force at each from when it hears of it, and what
/// was before until its partitions have heard, too.
final class TermsInForce {
    private final Cluster cluster;
    private final String topic;
    private final Consumer<Terms> over;
    private final Map<Integer, List<Known>> byBroker = new TreeMap<>();
    private final Map<Integer, ClusterImage> seen = new TreeMap<>();

    /// @param end of the metadata that says so
    private record Known(Terms terms, long end) {}

    /// @param over is told of terms that one broker no longer acts on
    TermsInForce(Cluster cluster, String topic, Consumer<Terms> over) {
        this.cluster = cluster;
        this.topic = topic;
        this.over = over;
    }

    /// Looks at what is new. To be called whenever the metadata may have changed.
    void look() {
        for (Machine each : cluster.brokers()) {
            ClusterImage image = each.image();
            // What one that is down did it did on the last terms it knew.
            if (image == null || seen.put(each.id(), image) == image) continue;
            List<Known> known = byBroker.computeIfAbsent(each.id(), _ -> new ArrayList<>());
            Terms terms = Terms.of(image, topic);
            if (known.isEmpty() || !known.getLast().terms.equals(terms)) known.add(new Known(terms, each.imageEnd()));
        }
        for (Machine each : cluster.brokers()) settle(each);
    }

    private void settle(Machine broker) {
        List<Known> known = byBroker.get(broker.id());
        if (known == null || broker.image() == null) return;
        while (known.size() > 1 && broker.appliedEnd() >= known.get(1).end) over.accept(known.removeFirst().terms);
    }

    /// Of all brokers.
    List<Terms> all() {
        var all = new ArrayList<Terms>();
        for (List<Known> each : byBroker.values()) for (Known known : each) all.add(known.terms);
        return all;
    }
}
