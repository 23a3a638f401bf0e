package moldau.tables;

import java.io.IOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import moldau.base.os.OsClock;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.tables.round.Round;
import moldau.tables.round.TableProgress;
import moldau.tables.round.TableStop;
import moldau.tables.round.TopicState;

/// Decides when one table has its next round, and what follows from each.
final class TableKeeper {
    private static final long RETRY_MS_MIN = 1_000;
    private static final long RETRY_MS_MAX = 30_000;
    /// A merge or a sweep that keeps failing must not hold up the records.
    private static final long TIDY_RETRY_MS_MAX = 600_000;
    /// After longer pauses, only the next read makes another attempt due.
    private static final long TIDY_RETRY_MS_AT_ONCE = 4_000;
    /// After merges for this long, a read that is due comes before the next one.
    private static final long TIDYING_MS_MAX = 15_000;
    /// How often a table looks whether the transactions have ended that were open at its start.
    private static final long TRANSACTION_POLL_MS = 2_000;
    /// A group without members loses its offsets after `offsets.retention.minutes`.
    private static final long GROUP_REFRESH_MS = 3_600_000;

    private final TableTarget target;
    private final TableWriter.Parts parts;
    private final TableWriter.Listener listener;
    private final TableRounds rounds;
    private long readAtMs;
    private long lastReadMs;
    /// When to look for merges and sweeps, which only a read can make due.
    private long tidyAtMs = Long.MAX_VALUE;
    private long tidyNotBeforeMs;
    private long retryMs = RETRY_MS_MIN;
    private long failingSinceMs;
    /// Since when an open transaction alone has kept the table from its goal; 0 if none does.
    private long heldBackSinceMs;
    private long tidyRetryMs = RETRY_MS_MIN;
    /// The merge or the sweep that has failed and not succeeded since; null if none.
    private Round.Task failedTidying;
    /// The topic when this process first saw it.
    private TopicState goal;
    private Map<TopicPartition, OffsetAndMetadata> published = Map.of();
    private long publishedMs;
    private volatile TableWriter.Health health;

    TableKeeper(TableTarget target, TableWriter.Parts parts, TableWriter.Listener listener) {
        this.target = target;
        this.parts = parts;
        this.listener = listener;
        this.rounds = new TableRounds(target, parts, text -> listener.note(target, text));
        this.health = new TableWriter.Health(target, null, null, null);
    }

    TableTarget target() {
        return target;
    }

    /// Any thread may call this.
    TableWriter.Health health() {
        return health;
    }

    long dueMs() {
        return Math.min(readAtMs, tidyAtMs);
    }

    /// For how long failures or an open transaction have kept the table from catching up.
    long stuckForMs() {
        long sinceMs = health.failure() != null ? failingSinceMs : heldBackSinceMs;
        return sinceMs == 0 ? 0 : OsClock.CLOCK.nowMs() - sinceMs;
    }

    boolean hasFailedToTidy() {
        return failedTidying != null;
    }

    /// Whether the table is in order, and has what the topic had at the start.
    boolean hasCaughtUp() {
        TableReport report = health.report();
        if (goal == null || report == null || tidyAtMs != Long.MAX_VALUE) return false;
        return report.record().progress().lag(goal) == 0;
    }

    void runRound() {
        long beganMs = OsClock.CLOCK.nowMs();
        boolean tidies = tidyAtMs <= beganMs && (beganMs < readAtMs || beganMs - lastReadMs < TIDYING_MS_MAX);
        try {
            Round round = rounds.run(!tidies, tidies);
            // A read that the end of the process has cut short does not show that a trouble is over.
            if (round.step() == Round.Step.IDLE && parts.isStopping().getAsBoolean()) return;
            long nowMs = OsClock.CLOCK.nowMs();
            TableReport report = rounds.report();
            if (goal == null) goal = rounds.topic();
            retryMs = RETRY_MS_MIN;
            if (tidies) {
                tidied(round, nowMs);
            } else {
                lastReadMs = nowMs;
                if (nowMs >= tidyNotBeforeMs) tidyAtMs = nowMs;
                readAtMs = nowMs + pauseMs(round, report, nowMs - beganMs);
            }
            TableStop stop = report == null ? null : report.record().progress().stop();
            tell(new TableWriter.Health(target, report, stop, null), round);
            if (report != null && !tidies) publish(report.record().progress(), nowMs);
        } catch (TableStop stop) {
            retryLater();
            tell(new TableWriter.Health(target, rounds.report(), stop, null), null);
        } catch (IOException | SQLException | RuntimeException | OutOfMemoryError e) {
            // A signal also ends the threads of Iceberg's library, which fails the commit that needs them.
            if (!parts.isStopping().getAsBoolean()) failed(e);
        }
    }

    private void tidied(Round round, long nowMs) {
        tidyAtMs = round.task().rewritesFiles() && round.step() == Round.Step.LANDED ? nowMs : Long.MAX_VALUE;
        if (round.task() != failedTidying && round.task() != Round.Task.NONE) return;
        failedTidying = null;
        tidyRetryMs = RETRY_MS_MIN;
    }

    private long pauseMs(Round round, TableReport report, long tookMs) {
        // Two writers that went on in step would each do all the work.
        if (round.step() == Round.Step.OVERTAKEN) {
            return ThreadLocalRandom.current().nextLong(Math.max(RETRY_MS_MIN, tookMs));
        }
        if (report == null || report.record().progress().stop() != null) return longestRetryMs();
        TableProgress progress = report.record().progress();
        if (progress.readable(rounds.topic()) > 0) {
            heldBackSinceMs = 0;
            return 0;
        }
        long pauseMs = parts.settings().pauseMs(report.record().mode(), tookMs, rounds.topic().tombstoneMs());
        if (progress.lag(goal) == 0) return pauseMs;
        if (heldBackSinceMs == 0) heldBackSinceMs = OsClock.CLOCK.nowMs();
        return Math.min(pauseMs, TRANSACTION_POLL_MS);
    }

    private void failed(Throwable failure) {
        if (rounds.task().rewritesFiles() || rounds.task() == Round.Task.SWEEP) {
            failedTidying = rounds.task();
            tidyNotBeforeMs = OsClock.CLOCK.nowMs() + tidyRetryMs;
            tidyAtMs = tidyRetryMs <= TIDY_RETRY_MS_AT_ONCE ? tidyNotBeforeMs : Long.MAX_VALUE;
            tidyRetryMs = Math.min(2 * tidyRetryMs, TIDY_RETRY_MS_MAX);
            listener.warn(target, switch (rounds.task()) {
                case MERGE -> "cannot merge files";
                case EXPIRE -> "cannot remove old rows";
                default -> "cannot expire snapshots and delete their files";
            }, failure);
            return;
        }
        if (health.failure() == null) failingSinceMs = OsClock.CLOCK.nowMs();
        retryLater();
        tell(new TableWriter.Health(target, health.report(), null, failure), null);
    }

    private void retryLater() {
        tidyAtMs = Long.MAX_VALUE;
        readAtMs = OsClock.CLOCK.nowMs() + retryMs;
        retryMs = Math.min(2 * retryMs, longestRetryMs());
    }

    /// Who asks for frequent commits also wants a table to go on soon after its trouble has ended.
    private long longestRetryMs() {
        long intervalMs = parts.settings().intervalMs();
        return intervalMs < 0 ? RETRY_MS_MAX : Math.clamp(intervalMs, RETRY_MS_MIN, RETRY_MS_MAX);
    }

    private void tell(TableWriter.Health now, Round round) {
        TableWriter.Health before = health;
        health = now;
        listener.changed(before, now, round);
    }

    /// The group is only a copy for people and alerts, so a failure does not hold up the table.
    private void publish(TableProgress progress, long nowMs) {
        TopicState topic = rounds.topic();
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (int each : topic.partitions().keySet()) {
            long offset = progress.next(each, topic).offset();
            offsets.put(new TopicPartition(topic.name(), each), new OffsetAndMetadata(offset));
        }
        if (offsets.equals(published) && nowMs - publishedMs < GROUP_REFRESH_MS) return;
        String group = parts.settings().group();
        try {
            parts.cluster().admin().groupOffsets().commitEach(group, offsets).values()
                    .forEach(code -> Refused.check(code, "group " + group, null));
            published = offsets;
            publishedMs = nowMs;
        } catch (Refused | Unreachable e) {
            listener.warn(target, "cannot copy the offsets to the group " + group + ", which shows the lag", e);
        }
    }
}
