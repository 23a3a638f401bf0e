package moldau.server.watch;

import static moldau.base.Amounts.many;
import static moldau.base.Amounts.number;
import static moldau.base.Amounts.size;
import static moldau.base.Amounts.span;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import moldau.broker.metrics.LastingFailure;
import moldau.broker.share.QueueRoom.Shortage;
import moldau.server.backup.BackupSchedule;
import moldau.server.watch.Observation.DiskRoom;
import moldau.server.watch.Observation.MissingReplicas;
import moldau.status.GroupSurvey;
import moldau.status.Warning;

/// Evaluates the warning rules, and keeps the short history that they need. The thresholds have hysteresis, so that a
/// value near a limit does not make a warning flap. No I/O.
final class Findings {
    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 60 * MINUTE_MS;
    private static final long DAY_MS = 24 * HOUR_MS;
    private static final long GROUP_TREND_MS = 5 * MINUTE_MS;
    private static final long LATE_MS = MINUTE_MS;
    private static final long LOSS_MS = 6 * HOUR_MS;
    /// Disk growth is measured over an hour, because retention frees space in steps. It is also measured over the last
    /// ten minutes, because the growth may have stopped.
    private static final long DISK_TREND_MS = HOUR_MS;
    private static final long DISK_LATELY_MS = 10 * MINUTE_MS;
    private static final long FULL_BYTES = 1_000_000_000;
    private static final long CERTIFICATE_MS = 14 * DAY_MS;

    /// @param isUnknown tests whether this observation lacks the data to confirm or clear a warning
    record Verdict(List<Warning> found, Predicate<Warning> isUnknown) {}

    private record Past(long atMs, long amount, long leftMs) {}

    private final int node;
    private final long diskMs;
    private final Map<String, ArrayDeque<Past>> groups = new HashMap<>();
    /// These trends are kept apart, because a partition that is known again would look like growth.
    private final Map<String, ArrayDeque<Past>> partlyKnownGroups = new HashMap<>();
    private final Map<String, ArrayDeque<Past>> disks = new HashMap<>();

    /// @param diskHours how many hours before a disk is full its warning begins
    Findings(int node, int diskHours) {
        this.node = node;
        this.diskMs = diskHours * HOUR_MS;
    }

    /// Returns the warning for a failure that the node itself has recognized.
    Warning of(LastingFailure failure) {
        return warning(WarningRule.valueOf(failure.kind().name()), failure.subject(), node, failure.title(),
                failure.detail());
    }

    /// @param open ids of the warnings that have begun
    Verdict of(Observation seen, Set<String> open) {
        var found = new ArrayList<Warning>();
        var unmeasured = new HashSet<String>();
        Set<String> named = HashSet.newHashSet(seen.groups().all().size());
        for (GroupSurvey.GroupStats each : seen.groups().all()) {
            named.add(each.group());
            if (each.lag() < 0 || each.behindMs() < 0) unmeasured.add(each.group());
            if (each.behindMs() >= 0) group(each, seen.atMs(), open, found);
        }
        if (seen.groups().isWhole()) {
            groups.keySet().retainAll(named);
            partlyKnownGroups.keySet().retainAll(unmeasured);
        }
        for (DiskRoom each : seen.disks()) disk(each, seen.atMs(), open, found, unmeasured);
        disks.values().removeIf(each -> seen.atMs() - each.getLast().atMs > DISK_TREND_MS);
        if (seen.replicas() != null && seen.replicas().partitions() > 0) found.add(replicas(seen.replicas()));
        seen.certificateSeconds().forEach((listener, seconds) -> {
            if (seconds * 1_000 < CERTIFICATE_MS) found.add(certificate(listener, seconds * 1_000));
        });
        seen.queues().stream().collect(Collectors.groupingBy(Shortage::group, TreeMap::new, Collectors.toList()))
                .forEach((group, shortages) -> found.add(queue(group, shortages)));
        found.addAll(MirrorFindings.of(seen.mirrors(), node));
        return new Verdict(found, each -> switch (WarningRule.of(each.rule())) {
            case REPLICAS_MISSING -> seen.replicas() == null;
            case GROUP_FALLS_BEHIND, RETENTION_OVERTAKES -> unmeasured.contains(each.subject())
                    || !seen.groups().isWhole() && !named.contains(each.subject());
            case TRANSACTION_HANGS -> false;
            case DISK_FILLS -> unmeasured.contains(each.id());
            case BALANCER_STALLED, BALANCE_ADVISED, STRAY_LOGS, RECORDS_LOST, SEGMENTS_MISSING -> false;
            case BACKUP_FAILS, BACKUP_UNENCRYPTED, CERTIFICATE_ENDS, QUEUE_AT_LIMIT, SETTING_IGNORED -> false;
            case REMOTE_READS_FAIL, REMOTE_DELETES_FAIL, REMOTE_LISTING_FAILS, TAKE_OVER_INCOMPLETE -> false;
            case MIRROR_STOPPED, MIRROR_BEHIND, AUDIT_LOG_FAILS, CLIENT_TOO_OLD, REPLICA_DIVERGED -> false;
            case NODE_UNHEALTHY, TOPIC_NOT_CREATED, UPLOADS_FAIL, COMPACTION_STOPPED, INTERNAL_ERROR -> false;
        });
    }

    /// Adds to a trend, and forgets what is too old or, after a clock was set back, of the future.
    private static ArrayDeque<Past> trend(Map<String, ArrayDeque<Past>> all, String name, Past now, long spanMs) {
        ArrayDeque<Past> trend = all.computeIfAbsent(name, _ -> new ArrayDeque<>());
        while (!trend.isEmpty() && trend.getLast().atMs > now.atMs) trend.removeLast();
        while (!trend.isEmpty() && now.atMs - trend.getFirst().atMs > spanMs) trend.removeFirst();
        trend.add(now);
        return trend;
    }

    private void group(GroupSurvey.GroupStats it, long nowMs, Set<String> open, List<Warning> to) {
        Past first = trend(it.lag() < 0 ? partlyKnownGroups : groups, it.group(),
                new Past(nowMs, it.knownLag(), it.leftMs()), GROUP_TREND_MS).getFirst();
        String nobody = it.hasMembers() ? "" : " The group has no active members.";
        long grown = it.knownLag() - first.amount;
        boolean fallsBehind = isOpen(WarningRule.GROUP_FALLS_BEHIND, it.group(), open)
                ? it.behindMs() > LATE_MS / 2 && grown >= 0
                : it.behindMs() > LATE_MS && grown > 0;
        if (fallsBehind) {
            to.add(warning(WarningRule.GROUP_FALLS_BEHIND, it.group(), Warning.CLUSTER,
                    "Group " + it.group() + (grown > 0 ? " is falling behind" : " is not catching up"),
                    "It is " + span(it.behindMs()) + " behind, with a lag of " + (it.lag() < 0 ? "at least " : "")
                    + many(it.knownLag(), "record")
                    + (grown > 0 ? ": " + number(grown) + " more than " + span(nowMs - first.atMs) + " ago." : ".")
                    + nobody));
        }
        // With a short retention, even a consumer that keeps up has little time left. So its lag must also exceed half
        // of the retention.
        long nearMs = Math.min(LOSS_MS, it.behindMs());
        boolean isOvertaken = isOpen(WarningRule.RETENTION_OVERTAKES, it.group(), open)
                ? it.leftMs() < 2 * nearMs
                : it.leftMs() < nearMs && (first.leftMs < 0 || it.leftMs() <= first.leftMs);
        if (it.leftMs() >= 0 && isOvertaken) {
            to.add(warning(WarningRule.RETENTION_OVERTAKES, it.group(), Warning.CLUSTER,
                    "Group " + it.group() + " is about to lose records",
                    "Retention may delete records that the group has not consumed "
                    + (it.leftMs() == 0 ? "at any moment." : "in " + span(it.leftMs()) + ".") + nobody));
        }
    }

    private static boolean isOpen(WarningRule rule, String group, Set<String> open) {
        return !open.isEmpty() && open.contains(id(rule, group, Warning.CLUSTER));
    }

    private void disk(DiskRoom it, long nowMs, Set<String> open, List<Warning> to, Set<String> unmeasured) {
        String id = id(WarningRule.DISK_FILLS, it.directory(), it.node());
        ArrayDeque<Past> trend = trend(disks, id, new Past(nowMs, it.freeBytes(), 0), DISK_TREND_MS);
        Past lately = trend.getFirst();
        for (Past each : trend) if (nowMs - each.atMs >= DISK_LATELY_MS) lately = each;
        int slack = open.contains(id) ? 2 : 1;
        String whose = "The disk of node " + it.node();
        String room = size(it.freeBytes()) + " of " + size(it.totalBytes()) + " are free in " + it.directory();
        String remedy = " Reduce the retention of topics, reassign replicas, or add disk space.";
        if (it.freeBytes() < slack * Math.min(FULL_BYTES, it.totalBytes() / 100)) {
            to.add(warning(WarningRule.DISK_FILLS, it.directory(), it.node(),
                    whose + (it.freeBytes() == 0 ? " is full" : " is nearly full"), room + "." + remedy));
        } else if (nowMs - lately.atMs < DISK_LATELY_MS) {
            unmeasured.add(id);
        } else {
            double perMs = Math.min(filling(trend.getFirst(), trend.getLast()), filling(lately, trend.getLast()));
            // A short trend is unreliable, so with less than an hour of samples the forecast reaches proportionally
            // less far.
            double reach = open.contains(id) ? slack : (double) (nowMs - trend.getFirst().atMs) / DISK_TREND_MS;
            if (perMs <= 0 || it.freeBytes() / perMs >= reach * diskMs) return;
            to.add(warning(WarningRule.DISK_FILLS, it.directory(), it.node(),
                    whose + " will be full in " + span((long) (it.freeBytes() / perMs)),
                    room + ", and usage grows by " + size((long) (perMs * HOUR_MS)) + " per hour." + remedy));
        }
    }

    private static double filling(Past from, Past to) {
        return (double) (from.amount - to.amount) / (to.atMs - from.atMs);
    }

    private static Warning replicas(MissingReplicas it) {
        String nodes = it.nodes().stream().map(String::valueOf).collect(Collectors.joining(", "));
        return warning(WarningRule.REPLICAS_MISSING, "", Warning.CLUSTER,
                many(it.partitions(), "partition") + (it.partitions() == 1 ? " is" : " are") + " under-replicated",
                "Replicas on " + (it.nodes().size() == 1 ? "node " : "nodes ") + nodes + " are not in sync."
                + (it.leaderless() == 0 ? "" : " There is no leader for " + many(it.leaderless(), "partition") + "."));
    }

    private Warning certificate(String listener, long leftMs) {
        return warning(WarningRule.CERTIFICATE_ENDS, listener, node,
                "A TLS certificate of node " + node + (leftMs < 0 ? " has expired" : " expires in " + span(leftMs)),
                "Clients cannot connect to listener " + listener + " without a valid certificate. Replace its keystore,"
                + " or run moldau server renew.");
    }

    /// Each node reports for itself, because it may be the only one that cannot reach the location.
    static List<Warning> of(BackupSchedule.Status backups, int node) {
        var found = new ArrayList<Warning>();
        if (backups.lacksKey()) {
            found.add(warning(WarningRule.BACKUP_UNENCRYPTED, "", node, "Backups are not encrypted",
                    backups.location() + " gets credentials or protected records in clear text. Name a key pair in"
                    + " moldau.backup.store.config, or set moldau.backup.allow.unencrypted=true."));
        }
        if (backups.failure() == null && !backups.isOverdue()) return found;
        String newest = backups.backups().isEmpty() ? "There is no complete backup in " + backups.location() + "."
                : "The newest backup is " + backups.backups().getFirst().id() + ".";
        found.add(warning(WarningRule.BACKUP_FAILS, "", node,
                backups.failure() == null ? "A backup is overdue" : "Backups are failing",
                newest + (backups.failure() == null ? "" : " The last attempt failed: " + backups.failure() + ".")));
        return found;
    }

    private Warning queue(String group, List<Shortage> shortages) {
        Shortage first = Collections.min(shortages, Comparator.comparing(Shortage::partition));
        String others = shortages.size() == 1 ? "" : " and " + many(shortages.size() - 1, "other partition");
        return warning(WarningRule.QUEUE_AT_LIMIT, group, node, "Share group " + group + " holds back due records",
                "It has reached a limit in " + first.partition() + others + " on node " + node + ". " + first.advice());
    }

    private static Warning warning(WarningRule rule, String subject, int node, String title, String detail) {
        return new Warning(rule.word(), subject, node, title, detail, 0);
    }

    private static String id(WarningRule rule, String subject, int node) {
        return warning(rule, subject, node, "", "").id();
    }
}
