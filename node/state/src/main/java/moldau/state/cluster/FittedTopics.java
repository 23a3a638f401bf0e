package moldau.state.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.wire.Uuid;
import moldau.wire.inventory.SafeReplication;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.PartitionChangeRecord;
import moldau.wire.record.RegisterBrokerRecord;
import moldau.wire.record.RemoveTopicRecord;
import moldau.wire.record.UnregisterBrokerRecord;

/// Keeps the topics for which nobody has chosen a replication factor, or a minimum, in step with the cluster; see
/// [SafeReplication]. The balancer adds the replicas, and the controller lets the minimum follow.
///
/// A topic that is on its way has a mark among the [ClusterNotes]:
///
/// ```text
///   grows      it was created with fewer than three replicas, because there were no more brokers
///   resized    an operator is giving it more or fewer replicas
///   overruled  it had its minimum until somebody chose one for the cluster, and gets it back if that is withdrawn
/// ```
public final class FittedTopics {
    private static final String SUBJECT = "fitted";
    private static final String GROWS = "grows";
    private static final String RESIZED = "resized";
    private static final String OVERRULED = "overruled";
    /// This note says that the topics of a cluster that 1.0.0 has made have got their marks.
    private static final String ADOPTED = "adopted";
    /// Each has a setting of its own for its minimum, so `min.insync.replicas` says nothing about them.
    private static final Set<String> WITH_OWN_MINIMUM =
            Set.of("__transaction_state", "__share_group_state", "__remote_log_metadata");
    private static final String SCHEMAS = "_schemas";
    private static final int RECORDS_PER_TURN = 1_000;

    private final Scene scene;
    private final boolean isMinimumChosen;

    /// How many replicas the partitions of a topic have, without those that are being added.
    private record Sizes(int least, int most, boolean isChanging) {
        static Sizes of(TopicImage topic) {
            int least = Integer.MAX_VALUE;
            int most = 0;
            boolean isChanging = false;
            for (int i = 0; i < topic.partitionCount(); i++) {
                PartitionImage partition = topic.partition(i);
                int size = partition.replicas().size() - partition.adding().size();
                least = Math.min(least, size);
                most = Math.max(most, size);
                isChanging |= partition.isReassigning();
            }
            return new Sizes(least, most, isChanging);
        }
    }

    FittedTopics(Scene scene) {
        this.scene = scene;
        this.isMinimumChosen = ClusterMinimum.isChosen(scene);
    }

    /// The topics that get more replicas now, if there is room.
    public static Set<String> growing(ClusterImage image) {
        int running = 0;
        for (var each : image.brokers()) if (image.isActive(each.getKey()) && each.getValue().hasRoom()) running++;
        var names = new TreeSet<String>();
        if (running < 2 || image.config(ClusterNotes.RESOURCE).isEmpty()) return names;
        for (var each : image.topics()) {
            TopicImage topic = each.getValue();
            if (Sizes.of(topic).least < SafeReplication.replicas(running) && GROWS.equals(markOf(image, topic))) {
                names.add(topic.name());
            }
        }
        return names;
    }

    /// The replication factor of a new topic that asks for none, as far as the brokers know it.
    public static int defaultReplicas(ClusterImage image) {
        return ClusterFactor.ofBrokers(image).orElse(replicas(image));
    }

    /// The replication factor of a fitted topic. Brokers that are down count, so that a restart changes nothing.
    public static int replicas(ClusterImage image) {
        int brokers = 0;
        for (var each : image.brokers()) if (each.getValue().hasRoom()) brokers++;
        return SafeReplication.replicas(brokers);
    }

    /// Gives the settings of a topic with so many replicas their minimum, unless they have a user's.
    void fitMinimum(String topic, int replicas, Map<String, String> settings) {
        settings.remove(Scene.MIN_ISR, SafeReplication.FITTED_MINIMUM);
        if (getsMinimum(topic, replicas)) settings.putIfAbsent(Scene.MIN_ISR, SafeReplication.FITTED_MINIMUM);
    }

    /// As above, for a topic that exists.
    void fitMinimum(TopicImage topic, Map<String, String> settings) {
        fitMinimum(topic.name(), Sizes.of(topic).least, settings);
    }

    private boolean getsMinimum(String topic, int replicas) {
        return replicas >= SafeReplication.REPLICAS && (!isMinimumChosen || WITH_OWN_MINIMUM.contains(topic));
    }

    /// Marks a new topic whose replication factor nobody has chosen.
    static void created(Uuid id, int replicas, List<MetadataRecord> to) {
        if (replicas < SafeReplication.REPLICAS) to.add(mark(id, GROWS));
    }

    /// Notes that a reassignment changes the number of a partition's replicas. Whoever takes one away has chosen the
    /// number, so the topic grows no more.
    static void resized(ClusterImage image, TopicImage topic, int from, int to, List<MetadataRecord> into) {
        String mark = markOf(image, topic);
        boolean crosses = from < SafeReplication.REPLICAS != to < SafeReplication.REPLICAS;
        if (mark == null ? crosses : mark.equals(GROWS) && to < from) into.add(mark(topic.id(), RESIZED));
    }

    /// Whether something may have become [#due] by this record.
    static boolean isAffectedBy(MetadataRecord record) {
        return switch (record) {
            case ConfigRecord it -> it.resourceType() == ConfigResource.BROKER && (it.name().equals(Scene.MIN_ISR)
                    || it.resourceName().equals(ClusterNotes.RESOURCE.name()) && !ClusterNotes.isOfTopic(it.name())
                    || RESIZED.equals(it.value())
                    || it.resourceName().equals(KeptTopics.RESOURCE.name()) && it.value() == null);
            case PartitionChangeRecord it -> it.replicas() != null || it.addingReplicas() != null;
            case RegisterBrokerRecord _, UnregisterBrokerRecord _, RemoveTopicRecord _ -> true;
            default -> false;
        };
    }

    /// The next records that bring marks and minimums up to date; none if they are.
    List<MetadataRecord> due() {
        ClusterImage image = scene.image();
        if (scene.rules().adoptsTopics() && ClusterNotes.get(image, ADOPTED) == null) return adoption();
        var records = new ArrayList<MetadataRecord>();
        for (var each : image.topics()) {
            // A new minimum and its effect on the eligible leaders must be in one batch.
            if (records.size() >= RECORDS_PER_TURN) return records;
            follow(each.getValue(), markOf(image, each.getValue()), records);
        }
        ClusterNotes.removeObsolete(image, records);
        return records;
    }

    /// 1.0.0 has not noted which replication factors it has fitted, and has given `_schemas` a minimum of its own.
    private List<MetadataRecord> adoption() {
        var records = new ArrayList<MetadataRecord>();
        if ("1".equals(scene.image().config(ConfigResource.topic(SCHEMAS)).get(Scene.MIN_ISR))) {
            storeMinimum(SCHEMAS, null, records);
        }
        boolean isFactorChosen = ClusterFactor.chosen(scene).isPresent();
        for (var each : scene.image().topics()) {
            TopicImage topic = each.getValue();
            boolean isOfUser = !TopicCreation.MADE_BY_BROKERS.contains(topic.name()) && !topic.name().equals(SCHEMAS);
            if (!isFactorChosen || !isOfUser) records.add(mark(topic.id(), GROWS));
        }
        records.add(ClusterNotes.record(ADOPTED, "true"));
        return records;
    }

    /// A topic without a mark gets no minimum, so those of a cluster that Apache Kafka has made stay as they are.
    ///
    /// @param mark null if it has none
    private void follow(TopicImage topic, String mark, List<MetadataRecord> to) {
        String stored = scene.image().config(ConfigResource.topic(topic.name())).get(Scene.MIN_ISR);
        boolean isFitted = SafeReplication.FITTED_MINIMUM.equals(stored);
        if (mark == null && !isFitted) return;
        Sizes sizes = Sizes.of(topic);
        if (!getsMinimum(topic.name(), sizes.least)) {
            if (isFitted) storeMinimum(topic.name(), null, to);
        } else if (stored == null) {
            storeMinimum(topic.name(), SafeReplication.FITTED_MINIMUM, to);
        }
        boolean isLarge = sizes.least >= SafeReplication.REPLICAS;
        if (isFitted && isLarge && !getsMinimum(topic.name(), sizes.least)) {
            to.add(mark(topic.id(), OVERRULED));
            return;
        }
        boolean hasArrived = OVERRULED.equals(mark) ? !isMinimumChosen
                : isLarge || RESIZED.equals(mark) && sizes.most < SafeReplication.REPLICAS;
        if (mark != null && hasArrived && !sizes.isChanging) to.add(mark(topic.id(), null));
    }

    private void storeMinimum(String topic, String value, List<MetadataRecord> to) {
        var records = new ArrayList<MetadataRecord>();
        records.add(new ConfigRecord(ConfigResource.TOPIC, topic, Scene.MIN_ISR, value));
        new EligibleLeaders(scene, records).minimumChanged(ConfigResource.topic(topic));
        to.addAll(records);
    }

    private static String markOf(ClusterImage image, TopicImage topic) {
        return ClusterNotes.get(image, ClusterNotes.ofTopic(topic.id(), SUBJECT));
    }

    private static ConfigRecord mark(Uuid topicId, String value) {
        return ClusterNotes.record(ClusterNotes.ofTopic(topicId, SUBJECT), value);
    }
}
