package moldau.streams.engine.run;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.common.config.TopicConfig;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ListedOffset;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.engine.task.ChangelogExpiry.Expired;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Deletes expired windows and sessions from their changelogs. The brokers would do that by the wall clock, and so take
/// open windows from an application that reads historical data, or whose input pauses.
final class ChangelogTrimmer {
    /// The `retention.ms` of the changelogs that are trimmed: a thousand years. It is not -1, because that is what
    /// somebody sets who wants to keep all records.
    static final String RETENTION_MS = "31557600000000";

    private static final Logger LOG = LoggerFactory.getLogger(ChangelogTrimmer.class);
    private static final String POLICY = TopicConfig.CLEANUP_POLICY_CONFIG;
    private static final String RETENTION = TopicConfig.RETENTION_MS_CONFIG;

    private final Application application;
    private final long everyMs;
    private final Map<TopicPartition, Expired> due = new HashMap<>();
    private final AtomicBoolean isUnderWay = new AtomicBoolean();
    private long nextAtMs;

    ChangelogTrimmer(Application application) {
        this.application = application;
        this.everyMs = Math.min(TaskLoop.NEVER_MS,
                application.settings().get(StreamsSettings.REPARTITION_PURGE_INTERVAL_MS));
        this.nextAtMs = application.world().clock().nowMs();
    }

    /// @param tasks all of whose work has just been committed
    void committed(Collection<HeldTask> tasks) {
        for (HeldTask each : tasks) {
            if (!each.isRunning()) continue;
            each.task.expired().forEach((changelog, expired) -> due.merge(changelog, expired, Expired::then));
        }
    }

    /// Starts a deletion in the background if one is due.
    void trim() {
        long nowMs = application.world().clock().nowMs();
        if (nowMs < nextAtMs || due.isEmpty() || !isUnderWay.compareAndSet(false, true)) return;
        nextAtMs = nowMs + everyMs;
        Map<TopicPartition, Expired> taken = new TreeMap<>(due);
        due.clear();
        application.helpers().start("trim-" + application.id(), () -> delete(taken));
    }

    /// A failure is made up for when more has expired.
    private void delete(Map<TopicPartition, Expired> expired) {
        try {
            keepOnlyTrimmed(expired);
            Map<TopicPartition, Long> starts = starts(expired);
            if (!starts.isEmpty()) application.admin().offsets().deleteRecords(starts).await().all();
        } catch (Refused | Unreachable failure) {
            LOG.warn("Expired windows could not be deleted from {}: {}. These changelogs grow until that succeeds, for"
                    + " which the application needs the permission Delete on them", expired.keySet(),
                    failure.getMessage());
        } finally {
            isUnderWay.set(false);
        }
    }

    /// Leaves the changelogs alone whose retention somebody has set.
    private void keepOnlyTrimmed(Map<TopicPartition, Expired> expired) {
        List<String> topics = expired.keySet().stream().map(TopicPartition::topic).distinct().toList();
        var described = application.admin().configs().ofEach(AdminConfigs.TOPIC, topics, List.of(POLICY, RETENTION));
        for (String topic : topics) {
            // Without the permission DescribeConfigs, a topic is taken to be as the application creates it.
            Map<String, String> settings = new HashMap<>(asCreated(topic));
            described.getOrDefault(topic, List.of()).forEach(each -> settings.put(each.name(), each.value()));
            boolean isTrimmed = RETENTION_MS.equals(settings.get(RETENTION))
                    && settings.get(POLICY).contains(TopicConfig.CLEANUP_POLICY_DELETE);
            if (!isTrimmed) expired.keySet().removeIf(each -> each.topic().equals(topic));
        }
    }

    private Map<String, String> asCreated(String topic) {
        var changelog = application.lastPlan().subTopologies().stream()
                .flatMap(each -> each.changelogs().values().stream())
                .filter(each -> each.name().equals(topic)).findAny().orElseThrow();
        return application.topics().settings(TaskLayout.Made.changelog(changelog, 0, application.windowRetentionMs()));
    }

    private Map<TopicPartition, Long> starts(Map<TopicPartition, Expired> expired) {
        Map<TopicPartition, Long> times = new TreeMap<>();
        expired.forEach((changelog, its) -> {
            if (its.beforeMs() > 0) times.put(changelog, its.beforeMs());
        });
        Map<TopicPartition, ListedOffset> found = times.isEmpty() ? Map.of() : application.admin().offsets().at(times);
        Map<TopicPartition, Long> starts = new TreeMap<>();
        expired.forEach((changelog, its) -> {
            long start = its.start(found.get(changelog) instanceof ListedOffset first ? first.offset() : -1);
            if (start > 0) starts.put(changelog, start);
        });
        return starts;
    }
}
