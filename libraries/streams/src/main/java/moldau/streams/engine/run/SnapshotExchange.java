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
import moldau.base.settings.Settings;
import moldau.client.TopicPartition;
import moldau.client.common.config.ConfigException;
import moldau.streams.StreamsSettings;
import moldau.streams.engine.snapshot.MemberCertificate;
import moldau.streams.engine.snapshot.SnapshotArchive;
import moldau.streams.engine.snapshot.SnapshotFolder;
import moldau.streams.engine.snapshot.SnapshotServer;
import moldau.streams.engine.snapshot.SnapshotSource;
import moldau.streams.engine.store.Times;
import moldau.streams.engine.store.Trees;
import moldau.streams.errors.ProcessorStateException;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.TaskId;
import moldau.streams.state.HostInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An instance's part in copying state, if the program wants it: `moldau.snapshot.port` or `moldau.snapshot.dir`. It
/// gives snapshots of its tasks, and fetches them for tasks that come to it, whichever of its threads is to have them
/// by then.
final class SnapshotExchange implements SnapshotSource {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotExchange.class);
    private static final int FETCHES_MAX = 2;
    /// A task that has to begin anew so soon after it got a snapshot may have been failed by that.
    private static final long DISTRUST_MS = 60_000;

    /// What [#bring] has come to.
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
    /// The tasks that each thread is to have.
    private final Map<Object, Set<TaskId>> wanted = new HashMap<>();
    private final Map<TaskId, Long> installedAtMs = new HashMap<>();
    /// Work on a task's files in the background, during which no snapshot is fetched for it.
    private final Map<TaskId, Future<?>> chores = new HashMap<>();
    /// Tasks that restore from their changelogs, and keep a part of a snapshot in case its source comes back.
    private final Set<TaskId> brokenOff = new HashSet<>();
    private Supplier<List<OpenTask>> open;
    /// Null if there are no snapshots.
    private ExecutorService threads;
    /// Null, as is the work on it, without a folder.
    private SnapshotArchive archive;
    private Future<?> archiving;
    /// Null, as is the server, without a port.
    private MemberCertificate certificate;
    private SnapshotServer server;
    private String address = "";
    /// Until when snapshots that are being sent go on after the tasks are closed.
    private volatile long finishByMs = Long.MIN_VALUE;

    SnapshotExchange(Application application) {
        this.application = application;
        this.folder = new SnapshotFolder(application.directory().path());
        this.peers = new SnapshotPeers(application);
        this.proof = new CommittedReadProof(application.admin(), application.id());
    }

    /// Before any thread starts. Without either setting, or without state on disk, it does nothing.
    ///
    /// @param open what the threads have now
    void start(Supplier<List<OpenTask>> open) {
        Settings settings = application.config().settings();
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

    /// A future would keep a failure to itself.
    private Future<?> submit(Runnable work) {
        return threads.submit(application.helpers().guarded(work));
    }

    /// The folder is not made: one that is missing is more likely a volume that is not mounted.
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
        Settings settings = application.config().settings();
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

    /// As in [moldau.streams.engine.group.Announcement].
    String address() {
        return address;
    }

    /// Empty if there are no snapshots.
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

    /// Null if there is none.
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
        // The receiver takes a snapshot for current, and would not notice that tombstones since then are gone.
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

    /// Stops fetching for tasks that no thread is to have any more.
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

    /// Whether a part of a snapshot is here, with which [#bring] would go on.
    synchronized boolean isBrokenOff(TaskId task) {
        return brokenOff.contains(task);
    }

    /// Tells that a task's stores have caught up with their changelogs, so that no part of a snapshot is needed.
    synchronized void caughtUp(TaskId task) {
        if (!brokenOff.remove(task)) return;
        chores.put(task, submit(() -> {
            try {
                Trees.delete(folder.incoming(task));
            } catch (IOException failure) {
                LOG.warn("The incomplete snapshot of task {} could not be deleted", task, failure);
            }
        }));
    }

    /// Looks for a snapshot, and puts it in place when it has come. Asked again and again by the thread that is about
    /// to open the task, which has its directory meanwhile.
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

    /// Begins a job if there is none.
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
        chores.values().removeIf(Future::isDone);
        if (installedAtMs.containsKey(task) || chores.containsKey(task)) return null;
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
            chores.put(task, submit(() -> sync(task, files)));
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

    /// Deletes what has come of snapshots for tasks that have gone elsewhere.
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

    /// Has [#close] wait for snapshots that are being sent, as long as they can arrive within this time from now.
    void finishWithin(long limitMs) {
        finishByMs = Times.sum(application.world().clock().nowMs(), limitMs);
    }

    /// Waits until the snapshots that were put in place are on the disk.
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
        long patienceMs = application.config().settings().get(StreamsSettings.MOLDAU_HANDOVER_TIMEOUT_MS);
        if (nowMs < finishByMs) server.finish(finishByMs - nowMs, patienceMs);
        server.close();
    }
}
