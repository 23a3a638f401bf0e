package moldau.state.cluster;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.List;
import java.util.Map;
import moldau.wire.Errors;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.TopicMirror;
import moldau.wire.record.MetadataRecord;

/// Which changes the controller allows to the settings of mirrors and of mirrored topics.
///
/// The broker that manages a mirror may have been replaced without knowing it, and its requests may arrive late. These
/// rules make such a request harmless: a mirror and its topics move only forward, one step at a time.
final class MirrorRules {
    private static final int MIRRORS_MAX = 32;

    private MirrorRules() {}

    static Problem check(
            ClusterImage image, ConfigResource resource, Map<String, String> before, Map<String, String> after) {
        String complaint = "";
        if (resource.type() == ConfigResource.TOPIC) {
            complaint = ofTopic(image, resource.name(), TopicMirror.of(before::get), TopicMirror.of(after::get));
        } else if (resource.equals(ConfigResource.ALL_BROKERS)) {
            complaint = ofMirrors(image, MirrorDefinition.fields(before), MirrorDefinition.fields(after));
        }
        return problem(complaint);
    }

    /// Checks the settings that a topic is created with.
    static Problem checkNewTopic(ClusterImage image, String topic, Map<String, String> settings) {
        TopicMirror wanted = TopicMirror.of(settings::get);
        return wanted == null ? Problem.NONE : problem(ofSelection(image, topic, wanted));
    }

    private static Problem problem(String complaint) {
        return complaint.isEmpty() ? Problem.NONE : new Problem(Errors.INVALID_CONFIG, complaint);
    }

    private static String ofMirrors(
            ClusterImage image, Map<String, Map<String, String>> before, Map<String, Map<String, String>> after) {
        if (after.size() > MIRRORS_MAX) return "A cluster can have at most " + MIRRORS_MAX + " mirrors.";
        for (var each : after.entrySet()) {
            Map<String, String> was = before.get(each.getKey());
            if (each.getValue().equals(was)) continue;
            try {
                MirrorDefinition wanted = MirrorDefinition.parse(each.getKey(), each.getValue());
                Pattern.compile(wanted.topics());
                // A broker would otherwise present its own key to any source.
                if (wanted.client().keySet().stream().anyMatch(key -> key.endsWith("store.location"))) {
                    return "A mirror cannot use a keystore or truststore file of the brokers. Give it as PEM text.";
                }
                String complaint = was == null ? ofNew(image, wanted)
                        : ofStep(MirrorDefinition.parse(each.getKey(), was), wanted);
                if (!complaint.isEmpty()) return complaint;
            } catch (IllegalArgumentException | PatternSyntaxException wrong) {
                return "Mirror " + each.getKey() + " is not valid: " + wrong.getMessage();
            }
        }
        return "";
    }

    private static String ofNew(ClusterImage image, MirrorDefinition wanted) {
        if (wanted.version() != 1) return "There is no mirror " + wanted.name() + ".";
        for (var each : image.brokers()) {
            if (each.getValue().isMoldau()) continue;
            return "Broker " + each.getKey() + " runs Apache Kafka, which would accept writes to a mirrored topic."
                    + " Replace or unregister the broker before you create a mirror.";
        }
        return "";
    }

    private static String ofStep(MirrorDefinition was, MirrorDefinition wanted) {
        if (wanted.version() == was.version() && wanted.phase() == was.phase()) return "";
        if (wanted.version() == was.version() + 1 && was.phase().mayBecome(wanted.phase())) return "";
        return "Mirror " + was.name() + " is " + was.phase() + " (version " + was.version() + "), and cannot become "
                + wanted.phase() + " (version " + wanted.version() + ").";
    }

    private static String ofTopic(ClusterImage image, String topic, TopicMirror was, TopicMirror wanted) {
        if (was == null && wanted == null) return "";
        if (was == null) {
            MirrorDefinition mirror = mirror(image, wanted.name());
            return mirror != null && mirror.isFailback() && mirror.phase().copies() && !wanted.isClosing()
                    ? ofSelection(image, topic, wanted) : "Only a running failback can take over an existing topic.";
        }
        if (wanted == null) return was.isClosing() ? "" : was.refusal();
        if (!was.name().equals(wanted.name()) || !was.sourceId().equals(wanted.sourceId())) {
            return "The mirror and the source of a mirrored topic cannot be changed.";
        }
        if (was.isClosing() == wanted.isClosing()) return "";
        if (was.isClosing()) return "The topic is being made writable, which cannot be undone.";
        MirrorDefinition mirror = mirror(image, was.name());
        return mirror == null || mirror.phase().isOver() ? "" : was.refusal();
    }

    /// Leaders fetch every topic that names a mirror, with that mirror's credentials. Whoever may create or configure
    /// a topic here must not get at a topic of the source that the mirror leaves out.
    private static String ofSelection(ClusterImage image, String topic, TopicMirror wanted) {
        MirrorDefinition mirror = mirror(image, wanted.name());
        if (mirror == null) return "There is no mirror " + wanted.name() + ".";
        return !MirrorDefinition.isReserved(topic) && Pattern.matches(mirror.topics(), topic) ? ""
                : "Topic " + topic + " is not among the topics of mirror " + mirror.name() + ".";
    }

    /// @return null if there is none
    private static MirrorDefinition mirror(ClusterImage image, String name) {
        return MirrorDefinition.all(image.config(ConfigResource.ALL_BROKERS).toMap()).get(name);
    }

    /// Adds the records that raise the leader epochs of a topic whose settings change.
    ///
    /// Copied batches keep the epochs of their source, so a partition's own epoch must be above them. A partition also
    /// gets a new epoch when it begins or ends copying, so that no leader does both in one epoch.
    ///
    /// @param isMinNamed whether the request sets [TopicMirror#EPOCH_MIN], even to the value that it has
    static void raiseEpochs(ClusterImage image, TopicImage topic, Map<String, String> before,
            Map<String, String> after, boolean isMinNamed, List<MetadataRecord> to) {
        boolean turns = copies(before) != copies(after);
        String text = isMinNamed ? after.get(TopicMirror.EPOCH_MIN) : null;
        if (!turns && text == null) return;
        int min = text == null ? 0 : Integer.parseInt(text.strip());
        for (int i = 0; i < topic.partitionCount(); i++) {
            PartitionImage was = topic.partition(i);
            int epoch = Math.max(min, was.leaderEpoch() + (turns ? 1 : 0));
            if (epoch == was.leaderEpoch()) continue;
            to.add(PartitionRecords.record(topic.id(), i, was, image.metadataVersion())
                    .withLeaderEpoch(epoch).withPartitionEpoch(Math.max(epoch, was.partitionEpoch() + 1)));
        }
    }

    private static boolean copies(Map<String, String> settings) {
        TopicMirror mirror = TopicMirror.of(settings::get);
        return mirror != null && !mirror.isClosing();
    }
}
