package moldau.streams.engine.run;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ListedOffset;

/// Finds the open stores that may have missed tombstones, because they were cut off from their changelogs, or behind,
/// for longer than [TombstoneRetention]. Only the thread that reads the changelogs uses it.
final class TombstoneWatch {

    private static final long SAMPLE_MS = 3_000;
    private static final long SETTINGS_MS = 60_000;
    /// Compaction stops at the last stable offset, and so may the reader.
    private static final byte READ_COMMITTED = 1;

    private final Application application;
    private final Map<TopicPartition, ReaderAge> ages = new HashMap<>();
    /// The ages at which stores have passed gaps, until they have been compared with the topics' settings.
    private final Map<TopicPartition, Long> doubts = new HashMap<>();
    private CompletableFuture<Map<TopicPartition, ListedOffset>> sample;
    private long sampledMs;
    private TombstoneRetention retention;
    private long retentionMs;

    TombstoneWatch(Application application) {
        this.application = application;
    }

    void watch(TopicPartition changelog, ReaderAge age) {
        ages.put(changelog, age);
        retention = null;
    }

    void forget(TopicPartition changelog) {
        ages.remove(changelog);
        doubts.remove(changelog);
    }

    /// When the store is last known to have had all of its changelog.
    long currentMs(TopicPartition changelog) {
        return ages.get(changelog).currentMs() - doubts.getOrDefault(changelog, 0L);
    }

    /// As [ReaderAge#read].
    void read(TopicPartition changelog, long position, long records) {
        long ageMs = ages.get(changelog).read(position, records, application.world().clock().wallMs());
        if (ageMs > StoreAge.SLACK_MS) doubts.merge(changelog, ageMs, Math::max);
    }

    /// Whether [#takeOutdated] has yet to judge the store.
    boolean isInDoubt(TopicPartition changelog) {
        return doubts.containsKey(changelog);
    }

    /// Returns the changelogs whose stores have to be rebuilt. It blocks only if a store is in doubt, and can be called
    /// again if it then throws.
    List<TopicPartition> takeOutdated() {
        long nowMs = application.world().clock().wallMs();
        sampleEnds(nowMs);
        if (doubts.isEmpty()) return List.of();
        if (retention == null || nowMs - retentionMs > SETTINGS_MS) {
            retention = new TombstoneRetention(application, ages.keySet());
            retentionMs = nowMs;
        }
        List<TopicPartition> outdated = doubts.keySet().stream()
                .filter(each -> retention.mayHaveLost(each.topic(), doubts.get(each))).toList();
        doubts.clear();
        return outdated;
    }

    private void sampleEnds(long nowMs) {
        if (sample != null && sample.isDone()) {
            sample.join().forEach((changelog, end) -> {
                if (ages.get(changelog) instanceof ReaderAge age) age.sampled(end.offset(), sampledMs);
            });
            sample = null;
        }
        if (sample != null || Math.abs(nowMs - sampledMs) < SAMPLE_MS) return;
        Map<TopicPartition, Long> wanted = new HashMap<>();
        for (TopicPartition each : ages.keySet()) wanted.put(each, AdminOffsets.LATEST);
        var result = new CompletableFuture<Map<TopicPartition, ListedOffset>>();
        sample = result;
        sampledMs = nowMs;
        application.helpers().start("changelog-ends-" + application.id(), () -> {
            try {
                result.complete(application.admin().offsets().ofReadyLeaders(wanted, READ_COMMITTED));
            } catch (Refused | Unreachable _) {
                // The consumer reports an outage, and the stores age meanwhile.
            } finally {
                result.complete(Map.of());
            }
        });
    }
}
