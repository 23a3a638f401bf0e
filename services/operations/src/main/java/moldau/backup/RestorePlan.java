package moldau.backup;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.backup.Manifest.Partition;
import moldau.backup.Manifest.RecordFile;
import moldau.backup.Manifest.Topic;
import moldau.base.Printable;
import moldau.client.TopicPartition;

/// What a restore takes from which backups.
///
/// @param source the backups and the point in time, in words
/// @param untilMs each partition ends before its first record with a later timestamp, but not below `earlierEnds`
/// @param isWhole whether settings, ACLs, users and quotas may be restored as well
/// @param gaps where the backups do not reach the point in time, or lack topics
/// @param earlierEnds where partitions end in a backup that was complete at the point in time. The cluster had these
///     records then, whatever the clocks of their producers said.
/// @param base the backup that gives the state
public record RestorePlan(
        String source, List<Topic> topics, ClusterState state, long untilMs, boolean isWhole, List<Gap> gaps,
        Map<TopicPartition, Long> earlierEnds, Manifest.Summary base) {

    /// The topic name in a [Gap] that concerns what a backup has left out. No real topic has this name.
    private static final String OTHER_TOPICS = "";

    /// @param topic null for all topics
    /// @param note a sentence for the operator
    /// @param isOfOffsets whether groups' offsets are lacking, and not records
    public record Gap(String topic, String note, boolean isOfOffsets) {
        Gap(String topic, String note) {
            this(topic, note, false);
        }
    }

    /// @param id null for the newest backup
    public static RestorePlan of(BackupStore store, String id) {
        Manifest manifest = store.manifest(id);
        return of(manifest, manifest.summary().id(), manifest.topics(), Long.MAX_VALUE, List.of());
    }

    /// Takes the newest backup that has the wanted topics.
    public static RestorePlan newest(BackupStore store, Pattern wanted) {
        var choice = new BackupChoice(store, wanted);
        Manifest manifest = store.manifest(choice.ids().reversed().stream().filter(choice::serves).findFirst()
                .orElse(null));
        String id = manifest.summary().id();
        String last = choice.ids().isEmpty() ? id : choice.ids().getLast();
        List<Gap> gaps = last.compareTo(id) <= 0 ? List.of() : List.of(new Gap(null, "Backup " + last
                + " is newer, but has only the topics that match " + store.summary(last).selection() + "."));
        return of(manifest, id, manifest.topics(), Long.MAX_VALUE, gaps);
    }

    /// @param base the backup that gives the state
    private static RestorePlan of(Manifest base, String source, List<Topic> topics, long untilMs, List<Gap> gaps) {
        Manifest.Summary summary = base.summary();
        var ends = new HashMap<TopicPartition, Long>();
        long cutMs = base.coverage().cutMs() > 0 ? base.coverage().cutMs() : summary.finishedMs();
        for (Topic each : cutMs <= untilMs ? base.topics() : List.<Topic>of()) {
            for (int i = 0; i < each.partitions().size(); i++) {
                ends.put(new TopicPartition(each.name(), i), each.partitions().get(i).end());
            }
        }
        var all = new ArrayList<>(gaps);
        base.coverage().flaws().forEach(each -> all.add(new Gap(null, each)));
        base.coverage().omissions().forEach(each -> all.add(new Gap(OTHER_TOPICS, each)));
        if (summary.isPartial()) {
            all.add(new Gap(OTHER_TOPICS, "Backup " + summary.id() + " has only the topics that match "
                    + summary.selection() + "."));
        }
        return new RestorePlan(source, topics, base.state(), untilMs, true, all, ends, summary);
    }

    /// Plans a restore to a point in time. The last backup before it supplies the cluster state, with group offsets
    /// that skip no record. The first backup after it adds the records in between. The later one alone is not enough,
    /// because records may have been deleted before it ran.
    public static RestorePlan until(BackupStore store, long untilMs, Pattern wanted) {
        var choice = new BackupChoice(store, wanted);
        List<String> ids = choice.ids();
        // Choose by the times in the ids, so that a damaged manifest matters only if its backup is needed.
        String last = BackupStore.idAt(Math.min(untilMs, BackupStore.ID_MS_MAX));
        int earlier = (int) ids.stream().filter(each -> each.compareTo(last) <= 0).count();
        // A backup that began before that time may have read its offsets after it.
        Manifest before = ids.subList(0, earlier).reversed().stream().filter(choice::serves).map(store::manifest)
                .filter(each -> each.coverage().cutMs() <= untilMs).findFirst().orElse(null);
        Manifest after = ids.stream().skip(before == null ? 0 : ids.indexOf(before.summary().id()) + 1)
                .filter(choice::serves).findFirst().map(store::manifest).orElse(null);
        if (before == null && after == null) before = store.manifest(null);
        return between(before, after, untilMs);
    }

    /// @param before null if no backup began before the point in time
    /// @param after null if none began after it
    static RestorePlan between(Manifest before, Manifest after, long untilMs) {
        String source = Stream.of(before, after).filter(Objects::nonNull).map(each -> each.summary().id())
                .collect(Collectors.joining(" and ")) + " until " + Instant.ofEpochMilli(untilMs);
        if (before == null) {
            var gap = new Gap(null, "No backup is from before that time. Whatever was deleted before backup "
                    + after.summary().id() + " is missing, and offsets and settings are as in that backup.");
            return of(after, source, after.topics(), untilMs, List.of(gap));
        }
        if (after == null) {
            var gap = new Gap(null, "No backup began after " + Instant.ofEpochMilli(untilMs)
                    + ", so all topics end as in backup " + before.summary().id() + ".");
            return of(before, source, before.topics(), untilMs, List.of(gap));
        }
        var topics = new TreeMap<String, Topic>();
        before.topics().forEach(each -> topics.put(each.name(), each));
        after.topics().forEach(each -> topics.merge(each.name(), each, RestorePlan::continued));
        var gaps = new ArrayList<>(gaps(before, after));
        Set<String> unmatched = withUnmatchedOffsets(before, after);
        for (String each : unmatched) {
            gaps.add(new Gap(each, "Groups get no offsets in topic " + each + ", because backup "
                    + before.summary().id() + " does not have the topic, and its offsets may be those of an earlier"
                    + " topic of that name.", true));
        }
        ClusterState state = before.state().withoutOffsetsOf(unmatched);
        for (Topic each : before.topics()) {
            int count = topics.get(each.name()).partitions().size();
            state = state.withPartitions(each.name(), each.partitions().size(), count);
        }
        return of(new Manifest(before.summary(), before.topics(), state, before.coverage()), source,
                List.copyOf(topics.values()), untilMs, gaps);
    }

    /// Returns the topics that only the later backup has, but in which the earlier one has group offsets. A partial
    /// backup stores offsets for all topics but ids only for its own, so these offsets cannot be matched.
    private static Set<String> withUnmatchedOffsets(Manifest before, Manifest after) {
        var names = new TreeSet<String>();
        before.state().groups().forEach(group -> group.offsets().forEach(each -> names.add(each.topic())));
        before.topics().forEach(each -> names.remove(each.name()));
        names.retainAll(after.topics().stream().map(Topic::name).collect(Collectors.toSet()));
        return names;
    }

    private static List<Gap> gaps(Manifest before, Manifest after) {
        var later = new TreeMap<String, Topic>();
        after.topics().forEach(each -> later.put(each.name(), each));
        var gaps = new ArrayList<Gap>();
        for (Topic each : before.topics()) {
            String why = whyNotContinued(each, later.get(each.name()));
            if (why == null) continue;
            gaps.add(new Gap(each.name(), "Topic " + each.name() + " may lack records that came after backup "
                    + before.summary().id() + ", because backup " + after.summary().id() + " " + why + "."));
        }
        return gaps;
    }

    /// @return null if the later backup goes on where the earlier one ends
    private static String whyNotContinued(Topic before, Topic after) {
        if (after == null) return "does not have the topic";
        if (!before.id().equals(after.id())) return "has another topic of that name, which is not restored";
        for (int i = 0; i < Math.min(before.partitions().size(), after.partitions().size()); i++) {
            long end = before.partitions().get(i).end();
            Partition next = after.partitions().get(i);
            if (next.start() > end || next.end() < end) return "does not continue partition " + i + " at offset " + end;
        }
        return null;
    }

    private static Topic continued(Topic before, Topic after) {
        if (!before.id().equals(after.id())) return before;
        var partitions = new ArrayList<>(after.partitions());
        for (int i = 0; i < Math.min(partitions.size(), before.partitions().size()); i++) {
            partitions.set(i, continued(before.partitions().get(i), partitions.get(i)));
        }
        return before.with(partitions);
    }

    /// The files may overlap, and a restore passes over the batches that it already has. The later file
    /// with the earlier backup's last offset is always among them, because it shows whether the log was truncated.
    private static Partition continued(Partition before, Partition after) {
        if (after.end() <= before.end() || after.start() > before.end()) return before;
        var files = new ArrayList<RecordFile>(before.files());
        after.files().stream().filter(each -> each.end() >= before.end() && !before.files().contains(each))
                .forEach(files::add);
        return new Partition(before.start(), after.end(), after.lastEpoch(), after.fullBytes(), after.fullMs(), files);
    }

    /// Returns a plan for only the matching topics, and the groups' offsets in them.
    public RestorePlan only(Pattern names) {
        List<Topic> chosen = topics.stream().filter(each -> names.matcher(each.name()).matches()).toList();
        if (chosen.isEmpty()) throw BackupFailure.notFound("backup " + source + " has no topic that matches " + names);
        return new RestorePlan(source, chosen, state, untilMs, false, gaps.stream()
                .filter(each -> each.topic == null || names.matcher(each.topic).matches()).toList(),
                earlierEnds, base);
    }

    /// Warns or fails if the location has backups of several clusters, and the chosen one is not of the target cluster.
    /// A plan that was made from an explicit backup id needs no such check.
    ///
    /// @param clusterId the id of the cluster that is restored into
    public void checkCluster(BackupStore store, String clusterId, Consumer<String> notes) {
        if (base.clusterId().equals(clusterId)) return;
        var others = new TreeMap<String, String>();
        for (String id : store.ids()) {
            try {
                store.summaryIfKept(id).ifPresent(it -> others.put(it.clusterId(), id));
            } catch (BackupFailure _) {
                // Skip a damaged backup, so that it does not prevent the restore of another.
            }
        }
        others.remove(base.clusterId());
        String origin = "backup " + base.id() + " is of cluster " + Printable.escape(base.clusterId());
        // A restore to a point in time is allowed, because it may need a backup of the cluster that this one was
        // restored from.
        if (others.containsKey(clusterId) && untilMs == Long.MAX_VALUE) {
            throw BackupFailure.refused(origin + ", and the newest of this cluster is " + others.get(clusterId)
                    + ". Choose one with --backup");
        }
        if (!others.isEmpty()) notes.accept("The location has backups of several clusters, and " + origin + ".");
    }

    /// @param newName null if the topics keep their names
    void checkNewName(String newName) {
        if (newName == null || topics.size() == 1) return;
        throw BackupFailure.refused("a new name needs exactly one topic, and " + topics.size() + " match");
    }
}
