package moldau.trials.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.trials.torture.GroupHistory;
import moldau.trials.torture.GroupReaders;
import org.apache.kafka.common.TopicPartition;

/// Idempotent producers, and a consumer group of each protocol whose members come and go.
final class GroupLoad extends SoakLoad {
    static final String TOPIC = "orders";
    static final int PARTITIONS = 3;
    private static final Duration PAUSE = Duration.ofMillis(750);

    private final SoakTopic topic;
    private final TopicWriters writers;
    private final List<Group> groups = new ArrayList<>();
    private final Routine turnover;

    private record Group(String protocol, GroupHistory history, GroupReaders members) {}

    /// @param faultInterval members change at a different interval, so that some rebalances meet a fault
    GroupLoad(SoakCluster cluster, Duration faultInterval) throws InterruptedException {
        super("groups", cluster);
        topic = new SoakTopic(cluster, TOPIC, PARTITIONS).create(SoakCluster.NODES, Map.of());
        writers = new TopicWriters(topic, PAUSE);
        for (String protocol : List.of("classic", "consumer")) {
            var history = new GroupHistory();
            var settings = new HashMap<>(Map.of("group.id", protocol, "group.protocol", protocol));
            if (protocol.equals("classic")) settings.put("session.timeout.ms", SoakCluster.SESSION_TIMEOUT_MS);
            var members = new GroupReaders(topic.bootstrap(), TOPIC, settings, writers.history, history);
            members.join();
            members.join();
            groups.add(new Group(protocol, history, members));
        }
        turnover = repeat("the turnover of members", faultInterval.multipliedBy(13).dividedBy(10),
                () -> groups.forEach(each -> each.members.change()));
    }

    @Override
    Map<String, Long> progress() {
        var counters = new HashMap<>(Map.of("acknowledged", writers.acknowledged()));
        for (Group group : groups) {
            for (TopicPartition each : topic.partitions()) {
                counters.put(group.protocol + " commit of " + each, group.history.promised(each));
            }
        }
        return counters;
    }

    @Override
    void stopSending() {
        writers.stop();
        turnover.stop();
    }

    @Override
    SoakOutcome verify() throws InterruptedException {
        writers.finish();
        turnover.finish();
        Map<TopicPartition, Long> ends = topic.ends();
        var misses = new ArrayList<String>();
        for (Group each : groups) {
            topic.awaitCommitted(each.protocol, ends);
            each.members.close();
            misses.addAll(each.history.judge(ends));
        }
        misses.addAll(writers.history.judge(topic.values()));
        return new SoakOutcome(writers.figures() + ", read by a group of each protocol", misses);
    }
}
