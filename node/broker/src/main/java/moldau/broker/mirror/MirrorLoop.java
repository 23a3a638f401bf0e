package moldau.broker.mirror;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.Loop;
import moldau.base.World;
import moldau.base.fault.DiskFault;
import moldau.base.settings.Settings;
import moldau.broker.carrier.Carriers;
import moldau.broker.controller.ControllerChannel;
import moldau.broker.coordinator.Brokers;
import moldau.broker.partition.Component;
import moldau.broker.partition.GuardedJob;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.plugin.NodePlugins;
import moldau.broker.security.OutgoingLogins;
import moldau.broker.storage.AssignedPartitions;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Sorted;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorProgress;
import moldau.wire.mirror.MirrorReport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Everything about mirrors on one event loop. It does nothing while the cluster has no mirror.
public final class MirrorLoop implements Component {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorLoop.class);
    private static final long TICK_NANOS = 250_000_000L;
    private static final String UNUSABLE = "the client settings cannot be used: ";

    private final Parts parts;
    private final Shard shard;
    private final AssignedPartitions assigned;
    private final Map<Partition, MirroredPartition> led = new LinkedHashMap<>();
    private final Map<String, SourceFetcher> fetchers = new TreeMap<>();
    private final Map<String, MirrorManager> managers = new TreeMap<>();
    private final GuardedJob job;
    private final AbandonedTopics abandoned;
    private final CredentialFiles files;
    private final OutgoingLogins logins;
    /// Why the security settings of a mirror cannot be used.
    private final Map<String, String> unusable = new TreeMap<>();
    private Sorted<String, String> settings = Sorted.empty();
    /// The mirrors as they are stored in the metadata.
    private Map<String, MirrorDefinition> stored = Map.of();
    /// The mirrors with the settings from their credentials files, which must never be stored.
    private Map<String, MirrorDefinition> mirrors = Map.of();
    /// Null until it is needed.
    private TargetCluster target;
    private Loop.Timer timer;
    private boolean isStopped;

    /// What all event loops of a broker have in common.
    ///
    /// @param node the broker's own settings
    /// @param managesHere whether this is the event loop that runs the managers
    public record Parts(World world, Settings node, Brokers.Self self, ControllerChannel controller, MirrorBoard board,
            boolean managesHere, NodePlugins plugins, Carriers carriers) {}

    public MirrorLoop(Parts parts, Shard shard, AssignedPartitions assigned) {
        this.parts = parts;
        this.shard = shard;
        this.assigned = assigned;
        this.job = new GuardedJob(shard, "mirroring", this::forget, this::resume);
        this.abandoned = new AbandonedTopics(shard, job);
        this.files = new CredentialFiles(parts.world(), shard, parts.node());
        this.logins = new OutgoingLogins(parts.world(), parts.plugins());
    }

    /// Discards all connections and state after a bug. The next tick reconnects, and continues from what the two
    /// clusters have.
    private void forget() {
        fetchers.values().forEach(SourceFetcher::close);
        fetchers.clear();
        managers.values().forEach(MirrorManager::close);
        managers.clear();
        files.forgetRead();
        abandoned.forgetRound();
    }

    /// The bug may have struck while a change of the metadata or of a credentials file was applied.
    private void resume() {
        define(shard.image().config(ConfigResource.ALL_BROKERS));
        if (parts.managesHere()) abandoned.findClosing(shard.image());
        tickIn(0);
    }

    @Override
    public void leads(Partition partition) {
        if (partition.mirror() == null) return;
        var mirrored = new MirroredPartition(partition, assigned);
        led.put(partition, mirrored);
        SourceFetcher fetcher = fetchers.get(partition.mirror().name());
        if (fetcher != null) fetcher.add(mirrored);
        tickIn(0);
    }

    @Override
    public void leadsNoMore(Partition partition) {
        MirroredPartition mirrored = led.remove(partition);
        if (mirrored != null) mirrored.end();
    }

    @Override
    public void applied(ClusterDelta delta) {
        job.run(() -> apply(delta));
    }

    private void apply(ClusterDelta delta) {
        Sorted<String, String> now = delta.after().config(ConfigResource.ALL_BROKERS);
        if (now != settings) define(now);
        if (!delta.configs().isEmpty()) led.values().forEach(MirroredPartition::wake);
        if (parts.managesHere()) abandoned.applied(delta);
        if (!mirrors.isEmpty() || abandoned.needsTicks()) tickIn(0);
    }

    private void define(Sorted<String, String> now) {
        stored = MirrorDefinition.all(now.toMap());
        settings = now;
        parts.board().keepThrottles(stored.keySet());
        if (parts.managesHere()) parts.board().postRegistries(stored.values());
        redefine();
    }

    /// After a change of the metadata or of a credentials file.
    private void redefine() {
        unusable.clear();
        mirrors = new TreeMap<>(stored);
        mirrors.replaceAll((name, mirror) -> {
            try {
                return mirror.hasCredentialsFile() ? files.fill(mirror) : mirror;
            } catch (IllegalArgumentException wrong) {
                if (mirror.phase().copies()) unusable.put(name, UNUSABLE + wrong.getMessage());
                return mirror;
            }
        });
        fetchers.entrySet().removeIf(each -> !adopts(each.getValue(), mirrors.get(each.getKey())));
    }

    private static boolean adopts(SourceFetcher fetcher, MirrorDefinition changed) {
        if (changed != null && fetcher.adopts(changed)) return true;
        fetcher.close();
        return false;
    }

    private void tickIn(long nanos) {
        if (timer != null || isStopped) return;
        timer = shard.loop().at(shard.clock().nowNanos() + nanos, () -> {
            timer = null;
            if (!job.isPaused()) job.run(this::tick);
        });
    }

    private void tick() {
        if (target == null) target = new TargetCluster(parts.self(), shard, parts.controller());
        files.refresh(stored.values(), job, this::redefine);
        led.values().removeIf(each -> !each.isCurrent());
        var progress = new ArrayList<MirrorProgress>(led.size());
        for (MirroredPartition each : List.copyOf(led.values())) {
            if (!each.isCurrent()) continue;
            MirrorDefinition mirror = mirrors.get(each.partition.mirror().name());
            try {
                shard.guard(each.partition).run(each::close);
                if (each.partition.isGone()) continue;
                if (mirror != null && mirror.phase().copies()) fetchFor(each, mirror);
                if (each.isCurrent()) progress.add(each.progress(mirror));
            } catch (DiskFault fault) {
                shard.broken(each.partition, fault);
            }
        }
        parts.board().post(shard.loop().index(), progress);
        fetchers.values().forEach(SourceFetcher::tick);
        if (parts.managesHere()) manage();
        if (!led.isEmpty() || !managers.isEmpty() || abandoned.needsTicks()) tickIn(TICK_NANOS);
    }

    private void fetchFor(MirroredPartition partition, MirrorDefinition mirror) {
        if (!fetchers.containsKey(mirror.name())) {
            SourceCluster source = connect(mirror, parts.carriers());
            if (source == null) {
                partition.waits(unusable.get(mirror.name()));
                return;
            }
            fetchers.put(mirror.name(), new SourceFetcher(shard, job, parts.board(), target, source, mirror));
        }
        fetchers.get(mirror.name()).add(partition);
    }

    /// A node has one manager for each mirror, whose requests change things and must not be repeated on a detour.
    private SourceCluster connect(MirrorDefinition mirror) {
        return connect(mirror, null);
    }

    /// @return null if the mirror's security settings cannot be used
    private SourceCluster connect(MirrorDefinition mirror, Carriers carriers) {
        if (unusable.containsKey(mirror.name())) return null;
        try {
            return new SourceCluster(
                    parts.world(), logins, shard.loop(), mirror, shard.containment().ofLinks(), carriers);
        } catch (IllegalArgumentException | UncheckedIOException | DiskFault wrong) {
            // The reason may quote the file, which only the broker's operator may see.
            if (mirror.hasCredentialsFile()) LOG.error("Mirror {}: {}{}", mirror.name(), UNUSABLE, wrong.getMessage());
            unusable.put(mirror.name(), UNUSABLE + (mirror.hasCredentialsFile()
                    ? "the log of broker " + parts.self().id() + " says why" : wrong.getMessage()));
            return null;
        }
    }

    /// Whether `broker` is the one that manages all mirrors: the active broker with the lowest id. For a while two may
    /// believe so, which `MirrorRules` and [MirrorCommits] make harmless.
    public static boolean manages(int broker, ClusterImage image) {
        for (var each : image.brokers()) if (each.getValue().isActive()) return each.getKey() == broker;
        return false;
    }

    private void manage() {
        boolean isManager = manages(parts.self().id(), shard.image());
        if (isManager) abandoned.tick(target, mirrors);
        Map<String, MirrorDefinition> ours = isManager ? mirrors : Map.of();
        managers.entrySet().removeIf(each -> {
            MirrorDefinition mirror = ours.get(each.getKey());
            boolean ends = mirror == null || each.getValue().holdsUp(mirror) || each.getValue().hasOtherSource(mirror);
            if (ends) each.getValue().close();
            return ends;
        });
        var notes = new ArrayList<MirrorReport.Note>();
        var steps = new ArrayList<MirrorReport.Step>();
        ours.forEach((name, mirror) -> {
            MirrorManager manager = managers.computeIfAbsent(
                    name, _ -> new MirrorManager(shard, job, parts.node(), parts.board(), target, this::connect));
            manager.tick(mirror);
            notes.addAll(manager.notes(name));
            steps.addAll(manager.steps(mirror));
            if (unusable.containsKey(name)) {
                notes.add(new MirrorReport.Note(name, MirrorReport.Kind.PROBLEM, unusable.get(name)));
            }
        });
        parts.board().post(notes, steps);
    }

    @Override
    public void stop() {
        isStopped = true;
        if (timer != null) timer.cancel();
        fetchers.values().forEach(SourceFetcher::close);
        managers.values().forEach(MirrorManager::close);
        if (target != null) target.close();
    }
}
