package moldau.streams.engine.run;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import moldau.base.os.FileTree;
import moldau.base.settings.Settings;
import moldau.client.TopicPartition;
import moldau.client.common.config.ConfigException;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.engine.snapshot.MemberCertificate;
import moldau.streams.engine.snapshot.SnapshotArchive;
import moldau.streams.engine.snapshot.SnapshotFolder;
import moldau.streams.engine.snapshot.SnapshotServer;
import moldau.streams.engine.snapshot.SnapshotSource;
import moldau.streams.engine.store.Times;
import moldau.streams.errors.ProcessorStateException;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.TaskId;
import moldau.streams.state.HostInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Manages an instance's state snapshots if `moldau.snapshot.port` or `moldau.snapshot.dir` is set. It serves snapshots
/// of local tasks and fetches snapshots for incoming tasks, independently of which thread ends up owning them.
final class SnapshotExchange implements SnapshotSource {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotExchange.class);
    private static final int FETCHES_MAX = 2;
    /// A task that is reopened this soon after installing a snapshot fetches no other, because the snapshot may be at
    /// fault.
    private static final long DISTRUST_MS = 60_000;

    /// The result of [#bring].
    enum Outcome {
        UNDER_WAY,
        NONE,
        INSTALLED
    }

    private final Application application;
    private final SnapshotFolder folder;
    private final SnapshotPeers peers;
    private final CommittedReadProof proof;
    private final Semaphore turns = new Semaphore(FETCHES_MAX, true);
    private final Map<TaskId, SnapshotJob> jobs = new HashMap<>();
    /// The tasks that are assigned to each thread.
    private final Map<Object, Set<TaskId>> wanted = new HashMap<>();
    private final Map<TaskId, Long> installedAtMs = new HashMap<>();
    /// Work on a task's files in the background, during which no snapshot is fetched for it.
    private final Map<TaskId, Future<?>> backgroundWork = new HashMap<>();
    /// Tasks that restore from their changelogs, and keep a part of a snapshot in case its source comes back.
    private final Set<TaskId> brokenOff = new HashSet<>();
    private Supplier<List<OpenTask>> open;
    /// Null if snapshots are disabled.
    private ExecutorService threads;
    /// This field and `archiving` are null unless `moldau.snapshot.dir` is set.
    private SnapshotArchive archive;
    private Future<?> archiving;
    /// This field and `server` are null unless `moldau.snapshot.port` is set.
    private MemberCertificate certificate;
    private SnapshotServer server;
    private String address = "";
    /// The deadline until which outgoing snapshot transfers may continue after the tasks have closed.
    private volatile long finishByMs = Long.MIN_VALUE;

    SnapshotExchange(Application application) {
        this.application = application;
        this.folder = new SnapshotFolder(application.directory().path());
        this.peers = new SnapshotPeers(application);
        this.proof = new CommittedReadProof(application.admin(), application.id());
    }

    /// Starts serving and archiving snapshots. Must be called before any stream thread starts. Does nothing if neither
    /// setting is present, or if there are no persistent stores.
    ///
    /// @param open supplies the threads' current tasks
    void start(Supplier<List<OpenTask>> open) {
        Settings settings = application.settings();
        int port = settings.get(StreamsSettings.MOLDAU_SNAPSHOT_PORT);
        String shared = settings.get(StreamsSettings.MOLDAU_SNAPSHOT_DIR);
        if (port < 0 && shared.isEmpty() || !application.directory().isKept()) return;
        this.open = open;
        long bytesPerSecond = settings.get(StreamsSettings.MOLDAU_SNAPSHOT_BYTES_PER_SECOND);
        if (bytesPerSecond == 0) {
            throw new ConfigException(StreamsSettings.MOLDAU_SNAPSHOT_BYTES_PER_SECOND.key(), 0,
                    "no snapshot would ever arrive: give a rate, or -1 for no limit");
        }
        ThreadFactory factory = application.helpers().factory(application.clientId() + "-snapshots-");
        if (!shared.isEmpty()) archive = new SnapshotArchive(archivePath(shared), bytesPerSecond);
        if (port >= 0) serve(factory, port, bytesPerSecond);
        threads = Executors.newCachedThreadPool(factory);
        if (archive != null) archiving = submit(new SnapshotArchiver(application, this, open));
    }

    /// Submits background work with a guard that reports failures, which the future would otherwise swallow.
    private Future<?> submit(Runnable work) {
        return threads.submit(application.helpers().guarded(work));
    }

    /// Validates `moldau.snapshot.dir`. A missing directory is not created, because it is probably an unmounted volume.
    private Path archivePath(String shared) {
        String key = StreamsSettings.MOLDAU_SNAPSHOT_DIR.key();
        if (!new File(shared).isDirectory()) {
            throw new ConfigException(key, shared,
                    "the directory does not exist: create it, or mount the volume or bucket");
        }
        Path path = Path.of(shared, application.id()).toAbsolutePath().normalize();
        if (path.startsWith(application.directory().path().toAbsolutePath().normalize())) {
            throw new ConfigException(key, shared,
                    "it would be lost with the state directory: choose another directory");
        }
        return path;
    }

    private void serve(ThreadFactory factory, int port, long bytesPerSecond) {
        Settings settings = application.settings();
        String host = settings.get(StreamsSettings.MOLDAU_SNAPSHOT_HOST);
        InetSocketAddress bound = host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
        certificate = new MemberCertificate();
        try {
            server = new SnapshotServer(bound, certificate, proof, bytesPerSecond);
        } catch (IOException failure) {
            throw new StreamsException("Snapshots cannot be served at " + bound + ": " + failure.getMessage()
                    + ". Set moldau.snapshot.port to a free port, or 0 for any, and moldau.snapshot.host to an address"
                    + " of this machine.", failure);
        }
        HostInfo named = HostInfo.buildFromEndpoint(settings.get(StreamsSettings.APPLICATION_SERVER));
        String told = !bound.getAddress().isAnyLocalAddress() ? host : named == null ? "" : named.host();
        address = told + ":" + server.port();
        server.serve(factory, this, folder);
    }

    /// Returns the snapshot server's `host:port`, in the format of [moldau.streams.engine.group.Announcement].
    String address() {
        return address;
    }

    /// Returns the fingerprint of this instance's certificate, or an empty string if it serves no snapshots.
    String fingerprint() {
        return certificate == null ? "" : certificate.fingerprint();
    }

    MemberCertificate certificate() {
        return certificate;
    }

    CommittedReadProof proof() {
        return proof;
    }

    SnapshotFolder folder() {
        return folder;
    }

    /// The instances that may be asked for a snapshot of the task.
    List<SnapshotPeers.Peer> holders(TaskId task) throws InterruptedException {
        return server == null ? List.of() : peers.holders(task);
    }

    boolean mayHaveLost(TaskId task) {
        return peers.mayHaveLost(task);
    }

    /// Returns the archive, or null if `moldau.snapshot.dir` is not set.
    SnapshotArchive archive() {
        return archive;
    }

    Semaphore turns() {
        return turns;
    }

    @Override
    public boolean isMember(String other) {
        try {
            return peers.isMember(other);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public List<OpenStore> stores(TaskId task) {
        List<OpenStore> stores = new ArrayList<>();
        // Lagging stores are not offered. The receiver assumes that a snapshot is current, and would not notice that
        // compaction has since removed tombstones.
        if (StoreAge.isBehind(application.directory().of(task))) return stores;
        Map<String, String> ids = ChangelogIds.noted(application.directory().of(task));
        ChangelogEpochs epochs = new ChangelogEpochs(application.directory().of(task));
        for (OpenTask each : open.get()) {
            if (!each.id().equals(task)) continue;
            each.files().forEach((store, files) -> {
                TopicPartition changelog = each.changelogs().get(store);
                if (changelog == null || !ids.containsKey(changelog.topic())) return;
                stores.add(new OpenStore(store, files, changelog, ids.get(changelog.topic()), epochs.of(changelog)));
            });
        }
        return stores;
    }

    /// Records a thread's assigned tasks, and cancels the fetches of tasks that are no longer assigned to any thread.
    synchronized void want(Object thread, Set<TaskId> tasks) {
        if (tasks.isEmpty()) wanted.remove(thread);
        else wanted.put(thread, Set.copyOf(tasks));
        jobs.forEach((task, job) -> {
            if (!isWanted(task)) job.cancel();
        });
        brokenOff.removeIf(task -> !isWanted(task));
    }

    private boolean isWanted(TaskId task) {
        return wanted.values().stream().anyMatch(each -> each.contains(task));
    }

    /// Whether the task has a partially downloaded snapshot that [#bring] could resume.
    synchronized boolean isBrokenOff(TaskId task) {
        return brokenOff.contains(task);
    }

    /// Deletes a task's partial snapshot, because its stores have caught up from their changelogs.
    synchronized void caughtUp(TaskId task) {
        if (!brokenOff.remove(task)) return;
        backgroundWork.put(task, submit(() -> {
            try {
                FileTree.delete(folder.incoming(task));
            } catch (IOException failure) {
                LOG.warn("The incomplete snapshot of task {} could not be deleted", task, failure);
            }
        }));
    }

    /// Starts fetching a snapshot, and installs it once it has arrived. The thread that is about to open the task calls
    /// this repeatedly, and holds the lock of the task's directory during each call.
    ///
    /// @param changelogs by store
    /// @param inputs of the task, which may be changelogs too
    /// @param isToRun false for a standby task
    Outcome bring(TaskId task, Map<String, TopicPartition> changelogs, Set<TopicPartition> inputs, boolean isToRun) {
        if (threads == null || changelogs.isEmpty()) return Outcome.NONE;
        SnapshotJob job = finished(task, changelogs, inputs);
        if (job == null) return isFetching(task, isToRun) ? Outcome.UNDER_WAY : Outcome.NONE;
        if (job.fetched() == null) return Outcome.NONE;
        install(task, job.fetched());
        return Outcome.INSTALLED;
    }

    private synchronized boolean isFetching(TaskId task, boolean isToRun) {
        SnapshotJob job = jobs.get(task);
        if (job != null && isToRun) job.await();
        return job != null;
    }

    /// Returns the task's finished job, or null. Starts a job if the task has none and may fetch a snapshot.
    private synchronized SnapshotJob finished(TaskId task, Map<String, TopicPartition> changelogs,
            Set<TopicPartition> inputs) {
        SnapshotJob job = jobs.get(task);
        if (job != null && !job.isDone()) return null;
        jobs.remove(task);
        brokenOff.remove(task);
        if (job != null && !job.isCancelled()) {
            if (job.isBrokenOff()) brokenOff.add(task);
            return job;
        }
        long nowMs = application.world().clock().nowMs();
        installedAtMs.values().removeIf(each -> nowMs - each > DISTRUST_MS);
        backgroundWork.values().removeIf(Future::isDone);
        if (installedAtMs.containsKey(task) || backgroundWork.containsKey(task)) return null;
        job = new SnapshotJob(application, this, task, changelogs, inputs);
        jobs.put(task, job);
        threads.execute(job);
        return null;
    }

    private void install(TaskId task, SnapshotJob.Fetched fetched) {
        Path own = application.directory().of(task);
        application.idleState().taken(task);
        if (ChangelogIds.differ(own, fetched.topicIds())) application.directory().wipe(task);
        ChangelogIds.note(own, fetched.topicIds());
        List<Path> files;
        try {
            files = folder.install(task, fetched.offer());
        } catch (IOException failure) {
            application.directory().wipe(task);
            throw new ProcessorStateException("A snapshot cannot be moved into " + own + ": " + failure, failure);
        }
        StoreAge.replaced(own, fetched.asOfMs());
        new ChangelogEpochs(own).forget();
        synchronized (this) {
            installedAtMs.put(task, application.world().clock().nowMs());
            backgroundWork.put(task, submit(() -> sync(task, files)));
        }
    }

    private void sync(TaskId task, List<Path> files) {
        try {
            folder.sync(task, files);
        } catch (IOException failure) {
            LOG.warn("The snapshot of task {} may not have been flushed to disk, and will be deleted at the next start",
                    task, failure);
        }
    }

    /// Deletes the partial snapshots of tasks that have moved to other instances.
    synchronized void deleteUnwanted() {
        if (!application.directory().isKept()) return;
        jobs.values().removeIf(each -> each.isCancelled() && each.isDone());
        Set<String> kept = new HashSet<>();
        for (TaskId each : jobs.keySet()) kept.add(each.toString());
        for (Set<TaskId> tasks : wanted.values()) for (TaskId each : tasks) kept.add(each.toString());
        try {
            folder.deleteUnwanted(kept::contains);
        } catch (IOException failure) {
            LOG.warn("Incomplete snapshots could not be deleted", failure);
        }
    }

    /// Makes [#close] wait for outgoing snapshot transfers that can finish within `limitMs` from now. A later
    /// call can only shorten that time.
    void finishWithin(long limitMs) {
        long byMs = Times.sum(application.world().clock().nowMs(), limitMs);
        finishByMs = finishByMs == Long.MIN_VALUE ? byMs : Math.min(finishByMs, byMs);
    }

    /// Stops all transfers, and waits until the installed snapshots have been synced to disk.
    void close() {
        if (threads == null) return;
        synchronized (this) {
            jobs.values().forEach(SnapshotJob::cancel);
        }
        if (archiving != null) archiving.cancel(true);
        if (server != null) closeServer();
        threads.close();
        try {
            folder.close();
        } catch (IOException failure) {
            LOG.warn("The snapshot directory could not be deleted", failure);
        }
    }

    private void closeServer() {
        long nowMs = application.world().clock().nowMs();
        long patienceMs = application.settings().get(StreamsSettings.MOLDAU_HANDOVER_TIMEOUT_MS);
        if (nowMs < finishByMs) server.finish(finishByMs - nowMs, patienceMs);
        server.close();
    }
}
