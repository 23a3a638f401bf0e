package moldau.server.watch;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import moldau.base.Containment;
import moldau.base.os.JobGuard;
import moldau.broker.Vitals;
import moldau.broker.config.NodeSettings;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminLogDirs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.server.client.NodeConnection;
import moldau.server.client.NodeConnection.Job;
import moldau.server.watch.Observation.DiskRoom;
import moldau.server.watch.Observation.MissingReplicas;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.Ids;
import moldau.state.cluster.PartitionImage;
import moldau.state.cluster.TopicImage;
import moldau.status.EachBroker;
import moldau.status.GroupSurvey;
import moldau.status.GroupSurvey.AllGroupStats;
import moldau.wire.message.DescribeLogDirsResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gathers an [Observation]. Values that need requests to brokers stay unknown if those are slow. A single node without
/// groups sends no requests.
final class ClusterObserver implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterObserver.class);
    private static final String OFFSETS_TOPIC = "__consumer_offsets";
    /// A silent broker is waited for twice: for its groups and for its disks.
    private static final long QUERY_TIMEOUT_MS = 7_000;

    private record Answers(AllGroupStats groups, List<DiskRoom> disks) {
        static final Answers NONE = new Answers(AllGroupStats.UNKNOWN, List.of());
    }

    private final NodeSettings settings;
    private final NodeConnection cluster;
    private final JobGuard guard;
    private final GroupSurvey survey;
    private final List<String> directories;
    private CompletableFuture<Answers> latestQuery = CompletableFuture.completedFuture(Answers.NONE);

    ClusterObserver(NodeSettings settings, NodeConnection cluster, Containment containment) {
        this.settings = settings;
        this.cluster = cluster;
        this.survey = new GroupSurvey(changes -> cluster.consumer(Job.WATCH, changes));
        this.guard = new JobGuard("group survey", containment).expecting(NodeConnection::isExpected, 0);
        var all = new LinkedHashSet<>(settings.isBroker() ? settings.logDirs() : List.of());
        all.add(settings.metadataLogDir());
        this.directories = List.copyOf(all);
    }

    Observation look(long atMs, Vitals.Summary summary) {
        ClusterImage image = settings.isBroker() ? summary.image() : null;
        Answers answers = image == null ? Answers.NONE : queryBrokers(image);
        var disks = new ArrayList<>(ownDisks());
        disks.addAll(answers.disks);
        return new Observation(atMs, image == null ? ClusterImage.NO_BROKER : image.brokerInCharge(),
                image == null ? null : missing(image), answers.groups, disks, summary.certificateSeconds(),
                summary.queues(), summary.mirrors());
    }

    private Answers queryBrokers(ClusterImage image) {
        var brokers = new ArrayList<Integer>();
        for (var each : image.brokers()) if (!each.getValue().fenced()) brokers.add(each.getKey());
        var offsets = image.topic(OFFSETS_TOPIC);
        if (offsets == null && brokers.size() <= 1) return new Answers(AllGroupStats.NONE, List.of());
        if (!latestQuery.isDone()) return Answers.NONE;
        var answers = new CompletableFuture<Answers>();
        Thread.ofVirtual().name("lookout").start(() -> {
            try {
                guard.attempt(() -> answers.complete(cluster.ask(Job.WATCH, admin ->
                        new Answers(groups(admin, offsets, brokers), disksOf(admin, brokers)))));
            } finally {
                answers.complete(Answers.NONE);
            }
        });
        latestQuery = answers;
        try {
            return answers.get(QUERY_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException _) {
            return Answers.NONE;
        } catch (InterruptedException _) {
            throw Unreachable.interrupted();
        }
    }

    /// @param offsets null if the cluster has no groups yet
    private AllGroupStats groups(ClusterAdmin admin, TopicImage offsets, List<Integer> brokers) {
        if (offsets == null) return AllGroupStats.NONE;
        AllGroupStats groups = survey.look(admin, brokers);
        // The list of groups is incomplete if a partition of the offsets topic has no leader.
        boolean isWhole = groups.isWhole();
        for (int i = 0; i < offsets.partitionCount(); i++) isWhole &= offsets.partition(i).hasLeader();
        return new AllGroupStats(groups.all(), isWhole);
    }

    /// Directories that share a disk count once.
    private List<DiskRoom> ownDisks() {
        var disks = new ArrayList<DiskRoom>();
        var seen = new HashSet<FileStore>();
        for (String each : directories) {
            try {
                Path path = Path.of(each).toAbsolutePath();
                FileStore store = Files.getFileStore(path);
                if (!seen.add(store) || store.getTotalSpace() <= 0) continue;
                disks.add(new DiskRoom(settings.nodeId(), path.toString(), store.getUsableSpace(),
                        store.getTotalSpace()));
            } catch (IOException e) {
                LOG.debug("The room in {} is not known", each, e);
            }
        }
        return disks;
    }

    private List<DiskRoom> disksOf(ClusterAdmin admin, List<Integer> brokers) {
        var disks = new ArrayList<DiskRoom>();
        List<Integer> others = brokers.stream().filter(each -> each != settings.nodeId()).toList();
        var request = admin.logDirs().describeRequest(AdminLogDirs.Detail.NONE);
        EachBroker.ask(admin, others, _ -> request).forEach((broker, answer) -> {
            for (DescribeLogDirsResponse.LogDir each : answer.results()) {
                if (each.totalBytes() <= 0) continue;
                disks.add(new DiskRoom(broker, each.logDir(), each.usableBytes(), each.totalBytes()));
            }
        });
        return disks;
    }

    /// Counts the under-replicated partitions, ignoring replicas that a reassignment is adding.
    private static MissingReplicas missing(ClusterImage image) {
        int partitions = 0;
        int leaderless = 0;
        var nodes = new TreeSet<Integer>();
        for (var entry : image.topics()) {
            for (int i = 0; i < entry.getValue().partitionCount(); i++) {
                PartitionImage each = entry.getValue().partition(i);
                if (each.hasLeader() && each.isr().size() == each.replicas().size()) continue;
                Ids lacking = each.replicas().without(each.adding()).without(each.hasLeader() ? each.isr() : Ids.NONE);
                if (lacking.isEmpty()) continue;
                partitions++;
                if (!each.hasLeader()) leaderless++;
                nodes.addAll(lacking.toList());
            }
        }
        return new MissingReplicas(partitions, leaderless, nodes);
    }

    @Override
    public void close() {
        guard.close();
    }
}
