package moldau.cli.doctor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import moldau.base.Amounts;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.wire.Errors;
import moldau.wire.inventory.SafeReplication;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.MetadataResponse.Partition;
import moldau.wire.message.MetadataResponse.Topic;

/// Checks that the coordinators and the partitions have the replicas that they need. The coordinators are the leaders
/// of the internal topics. They are not looked up with FindCoordinator, because that request creates those topics.
final class ReplicationCheck {
    private static final String MIN_ISR = "min.insync.replicas";
    private static final int NAMES_SHOWN = 3;
    private static final int TOPICS_DESCRIBED_MAX = 1_000;

    /// @param isEssential whether nearly every application needs this coordinator
    private record Coordinator(String step, String topic, String users, String factorKey, String minIsrKey,
            boolean isEssential) {}

    private static final List<Coordinator> COORDINATORS = List.of(
            new Coordinator("group coordinator", "__consumer_offsets", "Consumer groups",
                    "offsets.topic.replication.factor", MIN_ISR, true),
            new Coordinator("transaction coordinator", "__transaction_state", "Transactions",
                    "transaction.state.log.replication.factor", "transaction.state.log.min.isr", false),
            new Coordinator("share coordinator", "__share_group_state", "Share groups",
                    "share.coordinator.state.topic.replication.factor", "share.coordinator.state.topic.min.isr",
                    false));

    private final Requests requests;
    private final Endpoint at;
    private final Map<String, String> broker;
    private final Set<Integer> reached;
    private final List<MetadataResponse.Broker> live;
    private final int registered;

    /// @param at a broker that responds
    /// @param broker the settings of a broker; empty if they cannot be read
    /// @param reached the brokers that respond at their advertised addresses
    ReplicationCheck(Requests requests, Endpoint at, Map<String, String> broker, List<MetadataResponse.Broker> live,
            Set<Integer> reached) {
        this.requests = requests;
        this.at = at;
        this.broker = broker;
        this.live = live;
        this.reached = reached;
        this.registered = registeredBrokers();
    }

    /// Counts the brokers including fenced ones, which can still be assigned replicas. Brokers before Kafka 4.0 do not
    /// list fenced brokers.
    private int registeredBrokers() {
        try {
            var all = requests.ask(at, requests.admin().nodes().describeRequest(true, false));
            return Math.max(live.size(), all.brokers().size());
        } catch (Refused _) {
            return live.size();
        }
    }

    List<CheckResult> results() {
        var results = new ArrayList<CheckResult>();
        for (Coordinator each : COORDINATORS) results.add(coordinator(each));
        if (exceedsCluster("default.replication.factor")) {
            results.add(CheckResult.failed("new topics", "Topics cannot be created with the default settings, because "
                    + tooFew("default.replication.factor"), lower("default.replication.factor")));
        } else if (exceedsCluster(MIN_ISR)) {
            results.add(CheckResult.warning("new topics", "No topic can have enough in-sync replicas, because "
                    + tooFew(MIN_ISR) + " Older brokers reject all writes with acks=all.", lower(MIN_ISR)));
        }
        results.add(partitions("partitions", topics(null).stream().filter(each -> !each.isInternal()).toList()));
        return results;
    }

    private List<Topic> topics(String name) {
        return requests.metadata(at, name == null ? null : List.of(name)).topics();
    }

    private CheckResult coordinator(Coordinator it) {
        Topic topic = topics(it.topic).getFirst();
        if (topic.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED) {
            return CheckResult.skipped(it.step, "This check needs the Describe permission on " + it.topic + ".");
        }
        if (!topic.partitions().isEmpty()) return partitions(it.step, List.of(topic));
        if (!broker.containsKey(it.factorKey)) {
            return CheckResult.skipped(it.step, it.topic + " does not exist yet, and " + it.factorKey
                    + " cannot be read. It must not exceed the number of brokers, which is " + registered + ".");
        }
        if (!exceedsCluster(it.factorKey)) {
            return CheckResult.ok(it.step, it.topic + " does not exist yet. There are enough brokers to create it.");
        }
        CheckResult found = CheckResult.failed(it.step, it.users + " cannot work: " + it.topic
                + " cannot be created, because " + tooFew(it.factorKey), exceedsCluster(it.minIsrKey)
                        ? lower(it.factorKey + "=" + registered + " and " + it.minIsrKey) : lower(it.factorKey));
        return it.isEssential ? found : found.asWarning();
    }

    private boolean exceedsCluster(String key) {
        return number(broker, key) > registered;
    }

    private static int number(Map<String, String> settings, String key) {
        String text = settings.getOrDefault(key, "").strip();
        return text.matches("\\d{1,9}") ? Integer.parseInt(text) : 1;
    }

    private String tooFew(String key) {
        return key + " is " + broker.get(key) + " and the cluster has " + Amounts.many(registered, "broker") + ".";
    }

    private String lower(String key) {
        return "Set " + key + "=" + registered + " on the brokers, or add brokers.";
    }

    private CheckResult partitions(String step, List<Topic> topics) {
        List<String> leaderless = names(topics, (_, each) -> each.leaderId() < 0);
        if (!leaderless.isEmpty()) {
            return CheckResult.failed(step, "There is no leader for " + Amounts.some(leaderless, NAMES_SHOWN) + ".",
                    "Start the brokers " + outOfSync(topics, each -> each.leaderId() < 0)
                            + ", or check their log directories.");
        }
        List<String> unreached = names(topics, (_, each) -> !reached.contains(each.leaderId()));
        if (!unreached.isEmpty()) {
            return CheckResult.failed(step,
                    "This client cannot reach the leader of " + Amounts.some(unreached, NAMES_SHOWN) + ".",
                    "Fix the brokers that failed above.");
        }
        List<String> behind = names(topics, (_, each) -> isUnderReplicated(each));
        if (behind.isEmpty()) {
            if (unsuitableMinimum(step, topics) instanceof CheckResult found) return found;
            int count = topics.stream().mapToInt(each -> each.partitions().size()).sum();
            return CheckResult.ok(step, count == 0 ? "This client sees no topics." : "All replicas of "
                    + Amounts.many(count, "partition") + " are in sync, and this client reaches the leaders.");
        }
        Set<Integer> lagging = outOfSync(topics, ReplicationCheck::isUnderReplicated);
        String fix = live.stream().map(MetadataResponse.Broker::nodeId).toList().containsAll(lagging)
                ? "The brokers " + lagging + " are running. If they do not catch up, check that the brokers can reach"
                        + " each other at the advertised address of inter.broker.listener.name."
                : "Start those of the brokers " + lagging + " that are down.";
        var configs = requests.configs(at, AdminConfigs.TOPIC, topics.stream()
                .filter(each -> each.partitions().stream().anyMatch(ReplicationCheck::isUnderReplicated))
                .map(Topic::name).limit(TOPICS_DESCRIBED_MAX).toList(), List.of(MIN_ISR));
        List<String> refusing = names(topics, (topic, each) -> isUnderReplicated(each)
                && each.isrNodes().size() < number(configs.getOrDefault(topic, Map.of()), MIN_ISR));
        return refusing.isEmpty()
                ? CheckResult.warning(step,
                        "Replicas are out of sync for " + Amounts.some(behind, NAMES_SHOWN) + ".", fix)
                : CheckResult.failed(step, "Writes with acks=all fail, because fewer replicas than " + MIN_ISR
                        + " are in sync for " + Amounts.some(refusing, NAMES_SHOWN) + ".", fix);
    }

    /// Current brokers accept writes once all replicas are in sync, however high the minimum is. Older ones do not.
    ///
    /// @return null if each topic's minimum suits its replicas
    private CheckResult unsuitableMinimum(String step, List<Topic> topics) {
        if (topics.isEmpty()) return null;
        var configs = requests.configs(at, AdminConfigs.TOPIC,
                topics.stream().filter(each -> !each.partitions().isEmpty())
                .sorted(Comparator.comparingInt(each -> each.partitions().getFirst().replicaNodes().size()))
                .map(Topic::name).limit(TOPICS_DESCRIBED_MAX).toList(), List.of(MIN_ISR));
        List<String> few = names(topics, (topic, each) ->
                each.replicaNodes().size() < number(configs.getOrDefault(topic, Map.of()), MIN_ISR));
        if (few.isEmpty()) return acknowledgedAlone(step, topics, configs);
        return CheckResult.warning(step, "There are fewer replicas than " + MIN_ISR + " for "
                + Amounts.some(few, NAMES_SHOWN) + ". Older brokers reject all writes with acks=all.",
                "Raise the replication factor of these topics, or lower their " + MIN_ISR + ".");
    }

    private static CheckResult acknowledgedAlone(
            String step, List<Topic> topics, Map<String, Map<String, String>> configs) {
        List<String> alone = topics.stream()
                .filter(each -> configs.get(each.name()) instanceof Map<String, String> known
                        && "1".equals(known.get(MIN_ISR))
                        && each.partitions().getFirst().replicaNodes().size() >= SafeReplication.REPLICAS)
                .map(Topic::name).toList();
        return alone.isEmpty() ? null : CheckResult.warning(step, "A single replica may acknowledge writes, because "
                + MIN_ISR + " is 1 for " + Amounts.some(alone, NAMES_SHOWN) + ".",
                "Set " + MIN_ISR + "=2 for these topics, so that the loss of one disk loses no record.");
    }

    private static boolean isUnderReplicated(Partition partition) {
        return partition.isrNodes().size() < partition.replicaNodes().size();
    }

    private static List<String> names(List<Topic> topics, BiPredicate<String, Partition> test) {
        var names = new ArrayList<String>();
        for (Topic topic : topics) {
            for (Partition each : topic.partitions()) {
                if (test.test(topic.name(), each)) names.add(topic.name() + "-" + each.partitionIndex());
            }
        }
        return names;
    }

    /// Without a leader, no replica counts as in sync.
    private static Set<Integer> outOfSync(List<Topic> topics, Predicate<Partition> test) {
        var brokers = new TreeSet<Integer>();
        topics.stream().flatMap(topic -> topic.partitions().stream()).filter(test).forEach(each -> {
            for (int id : each.replicaNodes()) {
                if (each.leaderId() < 0 || !each.isrNodes().contains(id)) brokers.add(id);
            }
        });
        return brokers;
    }
}
