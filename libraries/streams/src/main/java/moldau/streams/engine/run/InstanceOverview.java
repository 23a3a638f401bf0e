package moldau.streams.engine.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import moldau.client.TopicPartition;
import moldau.client.common.metrics.stats.CumulativeSum;
import moldau.client.common.utils.AppInfoParser;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.metrics.MetricGroup;
import moldau.streams.KafkaStreams;
import moldau.streams.LagInfo;
import moldau.streams.TaskMetadata;
import moldau.streams.ThreadMetadata;
import moldau.streams.engine.clients.InnerClients;
import moldau.streams.engine.metrics.InstanceMetrics;
import moldau.streams.engine.topology.TopologyDraft;

/// Builds an instance's thread metadata, store lags and client-level metrics.
final class InstanceOverview {
    private final String clientId;
    private final Application application;

    InstanceOverview(String clientId, Application application) {
        this.clientId = clientId;
        this.application = application;
    }

    Set<ThreadMetadata> threads(Map<TaskLoop, ThreadState> states) {
        Set<ThreadMetadata> all = new HashSet<>();
        states.forEach((thread, state) -> {
            Set<TaskMetadata> active = new HashSet<>();
            Set<TaskMetadata> standby = new HashSet<>();
            for (OpenTask each : thread.shown()) (each.isStandby() ? standby : active).add(each.progress());
            all.add(thread(clientId, thread.name(), state, active, standby));
        });
        return all;
    }

    /// Returns metadata for the threads of an instance that has not started yet.
    static Set<ThreadMetadata> unstarted(String clientId, int count) {
        Set<ThreadMetadata> all = new HashSet<>();
        for (int number = 1; number <= count; number++) {
            all.add(thread(clientId, clientId + "-StreamThread-" + number, ThreadState.CREATED, Set.of(), Set.of()));
        }
        return all;
    }

    private static ThreadMetadata thread(
            String clientId, String name, ThreadState state, Set<TaskMetadata> active, Set<TaskMetadata> standby) {
        return new LocalThread(name, state.name(), active, standby, InnerClients.consumerId(name),
                InnerClients.restoreConsumerId(name), Set.of(InnerClients.producerId(name)),
                InnerClients.adminId(clientId));
    }

    /// Returns the changelog lag of each local store, by store name and partition.
    Map<String, Map<Integer, LagInfo>> lags(Collection<TaskLoop> threads) {
        Set<TopicPartition> changelogs = new HashSet<>();
        Map<TopicPartition, Long> applied = new HashMap<>();
        List<OpenTask> tasks = new ArrayList<>();
        for (TaskLoop each : threads) {
            applied.putAll(each.applied());
            tasks.addAll(each.shown());
        }
        for (OpenTask each : tasks) changelogs.addAll(each.changelogs().values());
        Map<String, Map<Integer, LagInfo>> lags = new TreeMap<>();
        if (changelogs.isEmpty()) return lags;
        Map<TopicPartition, Long> ends = new Outage(application, 0).await("the end offsets of the changelogs",
                () -> threads.stream().allMatch(TaskLoop::isEnding),
                () -> application.admin().offsets().at(changelogs, AdminOffsets.LATEST));
        for (OpenTask task : tasks) {
            task.changelogs().forEach((store, changelog) -> {
                long end = ends.getOrDefault(changelog, 0L);
                long now = task.isRunning() ? end : applied.getOrDefault(changelog, 0L);
                lags.computeIfAbsent(store, _ -> new TreeMap<>())
                        .put(task.id().partition(), new LagInfo(Math.min(now, end), end));
            });
        }
        return lags;
    }

    /// Adds the metrics of the instance itself.
    static void show(InstanceMetrics metrics, String clientId, String applicationId, TopologyDraft topology,
            Supplier<KafkaStreams.State> state, IntSupplier aliveThreads, LongAdder failedThreads) {
        String description = topology.describe().toString();
        metrics.group("stream-metrics", "client-id", clientId)
                .value("version", "The Kafka release that this library is compatible with.", AppInfoParser::getVersion)
                .value("commit-id", "What this library was built from.", AppInfoParser::getCommitId)
                .value("application-id", "The setting application.id.", () -> applicationId)
                .value("topology-description", "What Topology.describe() says.", () -> description)
                .value("state", "The state of the instance.", () -> state.get().name())
                .value("alive-stream-threads", "Stream threads that are running or starting.", aliveThreads::getAsInt)
                // Micrometer tells a counter by this class, where the name does not.
                .add("failed-stream-threads", "Threads that have failed.", CumulativeSum.over(failedThreads::sum));
    }

    /// Adds the metrics that Kafka Streams tags with the process id.
    ///
    /// @param processId empty until the state directory has been opened
    /// @return removes them again
    static Runnable showOfProcess(InstanceMetrics metrics, String clientId, String applicationId, String processId,
            Supplier<KafkaStreams.State> state) {
        MetricGroup ofState = metrics.group(
                "stream-metrics", "process-id", processId, "application-id", applicationId, "client-id", clientId);
        MetricGroup ofLevel = metrics.group("stream-metrics", "process-id", processId, "client-id", clientId);
        ofState.value("client-state", "The state of the instance, as a number.", () -> state.get().ordinal());
        ofLevel.value("recording-level", "0 for INFO, 1 for DEBUG, 2 for TRACE.", () -> (int) metrics.level().id);
        return () -> List.of(ofState, ofLevel).forEach(MetricGroup::remove);
    }
}
