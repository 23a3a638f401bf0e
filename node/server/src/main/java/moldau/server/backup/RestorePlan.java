package moldau.server.backup;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.server.backup.Manifest.Partition;
import moldau.server.backup.Manifest.RecordFile;
import moldau.server.backup.Manifest.Topic;

/// What a restore takes from which backups.
///
/// @param source the backups and the point in time, in words
/// @param untilMs each partition ends before its first record with a later timestamp
/// @param isWhole whether settings, ACLs, users and quotas are restored as well
public record RestorePlan(String source, List<Topic> topics, ClusterState state, long untilMs, boolean isWhole) {

    /// @param id null for the newest backup
    public static RestorePlan of(BackupStore store, String id) {
        Manifest manifest = store.manifest(id);
        return new RestorePlan(manifest.summary().id(), manifest.topics(), manifest.state(), Long.MAX_VALUE, true);
    }

    /// The last backup before a point in time gives the state, with group offsets that skip nothing. The first backup
    /// after it adds the records in between. That one alone would not do: the accident may have deleted records.
    public static RestorePlan until(BackupStore store, long untilMs) {
        Manifest before = null;
        Manifest after = null;
        String beforeId = null;
        for (String each : store.ids()) {
            if (store.summary(each).startedMs() > untilMs) {
                after = store.manifest(each);
                break;
            }
            beforeId = each;
        }
        if (beforeId != null || after == null) before = store.manifest(beforeId);
        String source = Stream.of(before, after).filter(Objects::nonNull).map(each -> each.summary().id())
                .collect(Collectors.joining(" and ")) + " until " + Instant.ofEpochMilli(untilMs);
        if (before == null || after == null) {
            Manifest only = before == null ? after : before;
            return new RestorePlan(source, only.topics(), only.state(), untilMs, true);
        }
        var topics = new TreeMap<String, Topic>();
        before.topics().forEach(each -> topics.put(each.name(), each));
        after.topics().forEach(each -> topics.merge(each.name(), each, RestorePlan::continued));
        return new RestorePlan(source, List.copyOf(topics.values()), before.state(), untilMs, true);
    }

    private static Topic continued(Topic before, Topic after) {
        if (!before.id().equals(after.id())) return before;
        var partitions = new ArrayList<>(after.partitions());
        for (int i = 0; i < Math.min(partitions.size(), before.partitions().size()); i++) {
            partitions.set(i, continued(before.partitions().get(i), partitions.get(i)));
        }
        return before.with(partitions);
    }

    /// The files may overlap, and a restore passes over the batches that it already has.
    private static Partition continued(Partition before, Partition after) {
        if (after.end() <= before.end() || after.start() > before.end()) return before;
        var files = new ArrayList<RecordFile>(before.files());
        after.files().stream().filter(each -> each.end() > before.end()).forEach(files::add);
        return new Partition(before.start(), after.end(), after.lastEpoch(), after.fullBytes(), files);
    }

    /// Only these topics, and the offsets that groups have in them.
    public RestorePlan only(Pattern names) {
        List<Topic> chosen = topics.stream().filter(each -> names.matcher(each.name()).matches()).toList();
        if (chosen.isEmpty()) throw BackupFailure.notFound("backup " + source + " has no topic that matches " + names);
        return new RestorePlan(source, chosen, state, untilMs, false);
    }
}
