package moldau.broker.mirror;

import com.google.re2j.Pattern;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import moldau.wire.batch.ConditionalBatch;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.TopicMirror;

/// Decides which topics of the source a mirror copies, and says why it does not copy the others.
public final class TopicChoice {
    private static final String SCHEMAS_ON_BOTH_SIDES = "the schemas. Both registries give out ids, so records may be"
            + " read with the wrong schema. To compare and import them, add --schemas-from to the mirror.";

    private final MirrorDefinition mirror;
    private final Pattern pattern;
    private final LocalTopics local;

    /// A topic of the source.
    ///
    /// @param id empty if the source has no topic ids
    public record Offer(String name, String id, boolean isInternal, int partitions, int replicas) {}

    public TopicChoice(MirrorDefinition mirror, LocalTopics local) {
        this.mirror = mirror;
        this.pattern = Pattern.compile(mirror.topics());
        this.local = local;
    }

    /// Whether the mirror was asked to copy a topic of this name.
    public boolean selects(String topic) {
        return mirror.mayCopy(topic) && pattern.matches(topic);
    }

    private boolean selects(Offer topic) {
        return !topic.isInternal() && selects(topic.name());
    }

    /// Returns those of the source's topics that the mirror is about to create.
    public List<String> coming(Collection<String> topics) {
        return topics.stream().filter(each -> selects(each) && local.outline(each) == null).toList();
    }

    /// Whether the topic belongs to the mirror, whether or not it exists here.
    public boolean wants(Offer topic) {
        TopicMirror here = local.mirrorOf(topic.name());
        if (here != null) return here.name().equals(mirror.name());
        return selects(topic) && (!isPromoted(topic) || mirror.isFailback());
    }

    private boolean isPromoted(Offer topic) {
        return !topic.id().isEmpty() && topic.id().equals(local.setting(topic.name(), TopicMirror.SOURCE_ID));
    }

    /// Whether the copy here is of an earlier topic with the same name.
    public boolean isReplaced(Offer topic) {
        TopicMirror here = local.mirrorOf(topic.name());
        return here != null && !here.sourceId().isEmpty() && !here.sourceId().equals(topic.id());
    }

    /// Says what the mirror leaves out of a topic, if anything.
    public void note(Offer topic, MirrorNotes notes) {
        TopicMirror here = local.mirrorOf(topic.name());
        boolean isSchemas = topic.name().equals(ConditionalBatch.TOPIC);
        if (here != null && here.name().equals(mirror.name())) {
            notePartitions(topic, notes);
            noteReplicas(topic, local.outline(topic.name()).replicas(), notes);
        } else if (!selects(topic)) {
            if (isSchemas && mirror.registry() == null) noteSchemas(topic, notes);
            else if (!isSchemas && !topic.isInternal()) noteUnselected(topic.name(), notes);
        } else if (here != null) {
            String text = "topic " + topic.name() + ", which belongs to mirror " + here.name();
            if (isCopyOf(here, topic)) notes.notCopied(text);
            else notes.leftOut(text + (topic.id().isEmpty() ? " and may have" : " and has") + " another source");
        } else if (isPromoted(topic) && !mirror.isFailback()) {
            notes.leftOut(isSchemas ? SCHEMAS_ON_BOTH_SIDES : "topic " + topic.name() + ", which was promoted here"
                    + " before. After a rehearsal, delete it here to copy it again. For a standby, run: moldau mirror"
                    + " alter " + mirror.name() + " --failback");
        }
    }

    private void noteUnselected(String topic, MirrorNotes notes) {
        if (!pattern.matches(topic)) {
            boolean hasMoved = local.mirrorOf(topic) != null || local.setting(topic, TopicMirror.PROMOTED_AT) != null;
            if (!hasMoved) notes.notCopiedTopic("topics that --topics does not match:", topic);
        } else {
            notes.notCopiedTopic("topics whose names are reserved for a cluster's own:", topic);
        }
    }

    /// Without topic ids, nothing shows that another mirror has the same source.
    private static boolean isCopyOf(TopicMirror here, Offer topic) {
        return !topic.id().isEmpty() && topic.id().equals(here.sourceId());
    }

    /// @param here the replication factor of the copy
    public static void noteReplicas(Offer topic, int here, MirrorNotes notes) {
        if (here >= topic.replicas()) return;
        notes.notCopiedOf("replication factor " + topic.replicas() + " (" + here + " here)", topic.name());
    }

    /// Release 0.4.0 let anybody add partitions to a mirrored topic.
    private void notePartitions(Offer topic, MirrorNotes notes) {
        int extra = local.outline(topic.name()).partitions() - topic.partitions();
        if (extra <= 0 || isReplaced(topic) || mirror.phase().isOver()) return;
        notes.leftOut("the partition count of " + topic.name() + ". It has " + extra + " more here, so keys would go to"
                + " other partitions. Delete it here to copy it again.");
    }

    /// The source has a registry, and the mirror copies its schemas in neither way.
    private void noteSchemas(Offer schemas, MirrorNotes notes) {
        TopicMirror here = local.mirrorOf(schemas.name());
        if (local.outline(schemas.name()) == null) {
            notes.notCopied("the schemas, because --topics does not match " + schemas.name());
        } else if (here == null || !isCopyOf(here, schemas)) {
            notes.leftOut(SCHEMAS_ON_BOTH_SIDES);
        }
    }

    /// A failback continues a topic that the source mirrored from here and then promoted. Leader epochs tell where the
    /// two logs diverge, but only if the records that were written here since have lower epochs than the source's own.
    ///
    /// @param topic one that the mirror wants, and that is writable here
    /// @param theirs its settings at the source
    /// @return why the mirror cannot continue it; empty if it can
    public String whyNotContinued(String topic, Map<String, String> theirs) {
        LocalTopics.Outline here = local.outline(topic);
        String promotedAt = theirs.getOrDefault(TopicMirror.PROMOTED_AT, "");
        String exists = "topic " + topic + " exists here already";
        if (!here.id().equals(theirs.get(TopicMirror.SOURCE_ID))) {
            if (topic.equals(ConditionalBatch.TOPIC)) {
                return exists + ". To keep its schemas and import the source's, add --schemas-from to the mirror.";
            }
            return exists + ". Delete it, or leave it out with: moldau mirror alter " + mirror.name()
                    + " --topics REGEX";
        }
        if (theirs.containsKey(TopicMirror.NAME)) return exists + ", and the source still mirrors it from here";
        if (TopicMirror.firstOwnEpoch(promotedAt) < 0) {
            return exists + ", and the source's copy was undeleted instead of promoted. Delete it to copy it again.";
        }
        if (!mirror.isFailback()) {
            return exists + ". To continue it, run: moldau mirror alter " + mirror.name() + " --failback";
        }
        boolean hasChanged = here.highestEpoch() >= TopicMirror.firstOwnEpoch(promotedAt)
                || here.partitions() > Integer.parseInt(promotedAt.split(":")[1]);
        if (!hasChanged) return "";
        return exists + ", and has changed too much since the failover, or was never copied. Back up the records that"
                + " the source lacks, and delete it to copy it again.";
    }
}
