package moldau.trials.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import moldau.backup.Manifest;

/// What a restore must take from a location, as the manual describes it.
///
/// @param base gives the settings, users, ACLs and offsets
/// @param content the topics with all their records, and the state of `base`
/// @param next the backup that adds records up to a point in time, or null
/// @param options choose the backup
/// @param isEarly whether the point in time lies before all backups
record RestoreSource(BackupModel base, SiteModel content, BackupModel next, List<String> options, boolean isEarly) {
    static RestoreSource of(BackupModel backup, List<String> options) {
        return new RestoreSource(backup, backup.content().copy(), null, options, false);
    }

    static RestoreSource newest(List<BackupModel> backups, String topics) {
        List<BackupModel> serving = serving(backups, topics);
        return of((serving.isEmpty() ? backups : serving).getLast(), List.of());
    }

    /// A backup of some topics serves only if it has all wanted topics that the newest backup of the cluster has.
    private static List<BackupModel> serving(List<BackupModel> backups, String topics) {
        Set<String> required = backups.reversed().stream().filter(BackupModel::isWhole).findFirst()
                .map(each -> each.namesIn(topics)).orElse(Set.of());
        return backups.stream().filter(each -> each.isWhole()
                || !each.namesIn(topics).isEmpty() && each.namesIn(topics).containsAll(required)).toList();
    }

    /// The last backup before the time, with the records that the next one adds to it up to that time.
    static RestoreSource until(List<BackupModel> backups, String topics, long untilMs) {
        List<BackupModel> serving = serving(backups, topics);
        int earlier = (int) serving.stream().filter(each -> each.manifest().summary().startedMs() <= untilMs).count();
        BackupModel base = serving.isEmpty() ? backups.getLast() : serving.get(Math.max(0, earlier - 1));
        SiteModel content = base.content().copy();
        BackupModel next = earlier > 0 && earlier < serving.size() ? serving.get(earlier) : null;
        if (next != null) addLater(content, base, next);
        for (TopicModel topic : content.topics.values()) {
            topic.partitions.forEach(each -> each.cutBefore(record -> record.timestampMs() > untilMs));
        }
        return new RestoreSource(base, content, next, List.of("--until", "" + untilMs),
                base.manifest().summary().startedMs() > untilMs);
    }

    private static void addLater(SiteModel content, BackupModel before, BackupModel after) {
        after.content().topics.forEach((name, later) -> {
            if (!content.topics.containsKey(name)) {
                TopicModel added = later.copy();
                added.partitions.forEach(each -> each.offsets.clear());
                content.topics.put(name, added);
            } else if (before.originals().get(name) == after.originals().get(name)) {
                for (int i = 0; i < later.partitions.size(); i++) {
                    TopicModel.Part part = content.topics.get(name).partitions.get(i);
                    // After a truncation, the later records do not follow the earlier ones.
                    if (later.partitions.get(i).beginsWith(part)) part.copyRecords(later.partitions.get(i));
                }
            }
        });
    }

    /// The retention that a topic had, whether it was its own or the brokers' default.
    String retentionOf(TopicModel topic) {
        return (base.content().topics.containsKey(topic.name) ? base : next).content().retentionOf(topic);
    }

    /// Takes the records of damaged files out of a topic.
    ///
    /// @return the keys of those files
    List<String> loseDamaged(TopicModel topic, Set<String> damaged) {
        var lost = new ArrayList<String>();
        for (int i = 0; base.usesAny(damaged) && i < topic.partitions.size(); i++) {
            long end = 0;
            for (Manifest.RecordFile file : base.partitionsOf(topic.name).get(i).files()) {
                long from = end;
                end = file.end();
                if (!damaged.contains(file.key())) continue;
                topic.partitions.get(i).records.removeIf(each -> each.offset() >= from && each.offset() < file.end());
                lost.add(file.key());
            }
        }
        return lost;
    }
}
