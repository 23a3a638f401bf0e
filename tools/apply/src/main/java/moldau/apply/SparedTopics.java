package moldau.apply;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.ConfigSource;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.status.DeadLetterSetup;
import moldau.status.EachBroker;
import moldau.status.StreamsTopics;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.message.DescribeConfigsResponse;

/// Finds the topics that programs create for their own state. Nobody lists these in a file, so `--prune` keeps them.
/// They are recognized by their names, because the group of a stopped program may have expired.
final class SparedTopics {
    private static final Pattern OF_OTHER_TOOLS = Pattern.compile(
            "(__|_confluent|_redpanda).*|.*[._-]replays|.*schema[._-]?history.*");
    /// MirrorMaker's separator can be set, and its `heartbeats` count only beside one of these topics.
    private static final Pattern OF_MIRROR_MAKER = Pattern.compile("(mm2-.*|.*[._-]checkpoints)[._-]+internal");
    private static final Pattern HEARTBEATS = Pattern.compile("(.*[._-])?heartbeats");
    private static final String MIRROR = "moldau.mirror";
    /// Connect's three topics have names that differ only in this word.
    private static final Pattern OF_CONNECT = Pattern.compile("(?i)(.*)(config|offset|status)(?:e?s)?(.*)");
    private static final int CONNECT_TOPICS = 3;

    private final ClusterAdmin admin;
    private final Set<String> topics;
    private final Set<String> spared;
    /// Null until a subject needs it.
    private Map<String, List<DescribeConfigsResponse.Config>> mirrors;

    private SparedTopics(ClusterAdmin admin, Set<String> topics) {
        this.admin = admin;
        this.topics = topics;
        spared = new HashSet<>(topics.stream().filter(OF_MIRROR_MAKER.asMatchPredicate()).toList());
        if (!spared.isEmpty()) spared.addAll(topics.stream().filter(HEARTBEATS.asMatchPredicate()).toList());
        spared.addAll(ofConnect(topics));
        spared.addAll(ofWarnings(admin));
        spared.addAll(ofQueues(admin));
        for (String each : topics) {
            if (StreamsTopics.isInternal(each) || OF_OTHER_TOOLS.matcher(each).matches()) spared.add(each);
        }
    }

    static SparedTopics of(ClusterAdmin admin) {
        return new SparedTopics(admin,
                admin.topics().list().stream().map(each -> each.name()).collect(Collectors.toSet()));
    }

    boolean contains(String topic) {
        return spared.contains(topic);
    }

    /// Whether a subject is named after a spared or mirrored topic, as in `TOPIC-value` or `TOPIC-RECORD`.
    boolean usesSubject(String subject) {
        String topic = subject.replaceFirst("^:[^:]*:", "").replaceFirst("-[^-]*$", "");
        if (contains(topic) || !topics.contains(topic)) return contains(topic);
        if (mirrors == null) mirrors = admin.configs().ofEach(AdminConfigs.TOPIC, List.copyOf(topics), List.of(MIRROR));
        return isMirrored(mirrors.getOrDefault(topic, List.of()));
    }

    static boolean isMirrored(List<DescribeConfigsResponse.Config> settings) {
        return !CarriedSettings.values(settings).getOrDefault(MIRROR, "").isEmpty();
    }

    private static List<String> ofConnect(Set<String> topics) {
        Map<String, Set<String>> alike = new HashMap<>();
        for (String each : topics) {
            Matcher name = OF_CONNECT.matcher(each);
            if (!name.matches()) continue;
            alike.computeIfAbsent(name.group(1) + "*" + name.group(3), _ -> new HashSet<>()).add(each);
        }
        return alike.values().stream().filter(each -> each.size() >= CONNECT_TOPICS).flatMap(Set::stream).toList();
    }

    /// The dead-letter topics of the share groups that name none.
    private static List<String> ofQueues(ClusterAdmin admin) {
        try {
            List<String> groups = admin.groups().list(List.of(), List.of()).stream()
                    .filter(each -> each.protocolType().equals("share")).map(each -> each.groupId()).toList();
            return admin.configs().ofEach(AdminConfigs.GROUP, groups, List.of(DeadLetterSetup.TOPIC)).values().stream()
                    .flatMap(List::stream).filter(each -> each.configSource() == ConfigSource.DEFAULT.code())
                    .map(DescribeConfigsResponse.Config::value).toList();
        } catch (Refused | Unreachable e) {
            if (e instanceof Unreachable silent && silent.isInterruption()) throw e;
            // Deleting a topic needs the user's consent in any case, so a coordinator that is down stops no plan.
            return List.of();
        }
    }

    private static List<String> ofWarnings(ClusterAdmin admin) {
        List<String> key = List.of(BrokerSettings.MOLDAU_WARNINGS_TOPIC.key());
        try {
            return EachBroker.settings(admin, key).all().values().stream()
                    .flatMap(each -> CarriedSettings.values(each).values().stream()).toList();
        } catch (Refused _) {
            // A user who manages topics may lack the permission to describe broker configs.
            return List.of();
        }
    }
}
