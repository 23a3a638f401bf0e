package moldau.streams.engine.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.client.TopicPartition;
import moldau.streams.engine.store.Changelog;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.SubTopology.RepartitionTopic;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.MissingSourceTopicException;
import moldau.streams.errors.TopologyException;
import moldau.streams.processor.TaskId;

/// How many partitions the topics of an application have, and so which tasks there are. A machine
/// without I/O.
///
/// A sub-topology has as many tasks as the largest of its source topics has partitions. A topic
/// between sub-topologies gets as many as its writers have tasks, if the program does not say it, or
/// as many as the topics it is joined with.
final class TaskLayout {
    /// In place of a `windowstore.changelog.additional.retention.ms` that nobody has set.
    static final long NOT_SET = Long.MIN_VALUE;

    private final TopologyPlan plan;
    /// Of all source topics.
    private final Map<String, Integer> counts = new TreeMap<>();
    private final Map<String, RepartitionTopic> repartitions = new TreeMap<>();

    /// @param known partitions by topic; of topics that the library makes it is not looked at
    /// @throws MissingSourceTopicException if a source topic is not among them
    /// @throws TopologyException if topics that are joined differ
    TaskLayout(TopologyPlan plan, Map<String, Integer> known) {
        this.plan = plan;
        for (SubTopology each : plan.subTopologies()) repartitions.putAll(each.repartitionTopics());
        Set<String> missing = new TreeSet<>();
        for (SubTopology each : plan.subTopologies()) {
            for (String topic : each.sourceTopics()) {
                if (repartitions.containsKey(topic)) continue;
                if (known.containsKey(topic)) counts.put(topic, known.get(topic));
                else missing.add(topic);
            }
        }
        if (!missing.isEmpty()) {
            throw new MissingSourceTopicException("The application reads topics that do not exist: "
                    + String.join(", ", missing) + ". Create them, for example with"
                    + " kafka-topics.sh --create --topic " + missing.iterator().next()
                    + ", and start the application again.");
        }
        countRepartitions();
        for (Set<String> each : joinedTopics()) makeEqual(each);
    }

    /// Sub-topologies may write to each other, so a topic takes its number from what is known of its writers when
    /// its turn comes. The turns go by the numbers of the readers, as in Kafka Streams, whose topics we may find.
    private void countRepartitions() {
        Set<String> open = new LinkedHashSet<>();
        for (SubTopology sub : plan.subTopologies()) {
            for (RepartitionTopic each : new TreeMap<>(sub.repartitionTopics()).values()) {
                each.partitions().ifPresentOrElse(
                        count -> counts.put(each.name(), count), () -> open.add(each.name()));
            }
        }
        while (!open.isEmpty()) {
            boolean isAny = open.removeIf(each -> {
                int count = writersCount(each);
                if (count > 0) counts.put(each, count);
                return count > 0;
            });
            if (!isAny) {
                throw new TopologyException("The number of partitions of " + open.iterator().next() + " cannot be"
                        + " determined: its writers read no topic with a known number. Create a topic that they read,"
                        + " or set the number with Repartitioned.withNumberOfPartitions.");
            }
        }
    }

    /// The largest number of partitions that writers of a topic are known to read; 0 if none is known yet.
    private int writersCount(String topic) {
        int most = 0;
        for (SubTopology each : plan.subTopologies()) {
            if (!each.sinkTopics().contains(topic)) continue;
            for (String read : each.sourceTopics()) most = Math.max(most, counts.getOrDefault(read, 0));
        }
        return most;
    }

    /// Topics that are joined with each other, directly or by way of a third.
    private List<Set<String>> joinedTopics() {
        List<Set<String>> groups = new ArrayList<>();
        for (SubTopology sub : plan.subTopologies()) {
            for (Set<String> joined : sub.copartitions()) {
                Set<String> group = new TreeSet<>(joined);
                for (Set<String> other : groups) if (!Collections.disjoint(other, joined)) group.addAll(other);
                groups.removeIf(group::containsAll);
                groups.add(group);
            }
        }
        return groups;
    }

    private void makeEqual(Set<String> topics) {
        Map<String, Integer> fixed = new TreeMap<>();
        int most = 0;
        for (String each : topics) {
            RepartitionTopic ours = repartitions.get(each);
            if (ours == null || ours.partitions().isPresent()) fixed.put(each, counts.get(each));
            most = Math.max(most, counts.get(each));
        }
        if (new TreeSet<>(fixed.values()).size() > 1) {
            throw new TopologyException("Joined topics must be co-partitioned, but their numbers of partitions differ: "
                    + fixed + ". Repartition one of them (KStream.repartition), or recreate the topics.");
        }
        int count = fixed.isEmpty() ? most : fixed.values().iterator().next();
        for (String each : topics) counts.put(each, count);
    }

    /// Partitions of a source topic.
    int partitions(String topic) {
        return counts.get(topic);
    }

    Map<String, Integer> counts() {
        return counts;
    }

    /// How many tasks a sub-topology has.
    int tasks(SubTopology subTopology) {
        int most = 0;
        for (String each : subTopology.sourceTopics()) most = Math.max(most, counts.get(each));
        return most;
    }

    /// What each task reads.
    Map<TaskId, Set<TopicPartition>> inputs() {
        Map<TaskId, Set<TopicPartition>> inputs = new TreeMap<>();
        for (SubTopology each : plan.subTopologies()) {
            for (int partition = 0; partition < tasks(each); partition++) {
                inputs.put(new TaskId(each.id(), partition), inputs(each, partition, counts));
            }
        }
        return inputs;
    }

    /// What the task for one partition number reads.
    static Set<TopicPartition> inputs(
            SubTopology subTopology, int partition, Map<String, Integer> counts) {
        Set<TopicPartition> inputs = new TreeSet<>();
        for (String topic : subTopology.sourceTopics()) {
            if (partition < counts.get(topic)) inputs.add(new TopicPartition(topic, partition));
        }
        return inputs;
    }

    /// A topic that the library makes.
    ///
    /// @param needed settings that its content asks for
    /// @param given settings of the program for this one
    /// @param isTrimmed whether the [ChangelogTrimmer] takes the place of the needed retention
    record Made(String name, int partitions, Map<String, String> needed, Map<String, String> given, boolean isTrimmed) {
        Made(String name, int partitions, Map<String, String> needed, Map<String, String> given) {
            this(name, partitions, needed, given, false);
        }

        /// @param additionalMs `windowstore.changelog.additional.retention.ms`, or [TaskLayout#NOT_SET]
        static Made changelog(SubTopology.ChangelogTopic topic, int partitions, long additionalMs) {
            boolean isSet = additionalMs != NOT_SET;
            return new Made(topic.name(), partitions, topic.kind().settings(isSet ? additionalMs : Changelog.MARGIN_MS),
                    topic.given(), topic.kind().expires() && !isSet);
        }

        /// @param forAll settings of the program for all such topics
        Map<String, String> settings(Map<String, String> forAll) {
            Map<String, String> settings = new TreeMap<>(needed);
            if (isTrimmed) settings.put("retention.ms", ChangelogTrimmer.RETENTION_MS);
            forAll.forEach((name, value) -> {
                if (!shortensHistory(name, value)) settings.put(name, value);
            });
            settings.putAll(given);
            return settings;
        }

        /// Whether the changelog would forget windows or versions that its store still has, which a restore would lose.
        private boolean shortensHistory(String name, String value) {
            boolean isHistory = name.equals("retention.ms") || name.equals("min.compaction.lag.ms");
            return isHistory && needed.containsKey(name) && value.strip().matches("[0-9]{1,18}")
                    && Long.parseLong(value.strip()) < Long.parseLong(needed.get(name));
        }
    }

    /// All topics that are to be there before the tasks can work.
    List<Made> internalTopics(long windowRetentionMs) {
        Map<String, Made> made = new TreeMap<>();
        for (RepartitionTopic each : repartitions.values()) {
            made.put(each.name(),
                    new Made(each.name(), counts.get(each.name()), each.settings(), Map.of()));
        }
        for (SubTopology sub : plan.subTopologies()) {
            for (SubTopology.ChangelogTopic each : sub.changelogs().values()) {
                if (each.isSource()) continue;
                made.put(each.name(), Made.changelog(each, tasks(sub), windowRetentionMs));
            }
        }
        return List.copyOf(made.values());
    }
}
