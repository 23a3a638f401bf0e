package moldau.streams.engine.run;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.base.Clock;
import moldau.base.os.FileTree;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.Committed;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.engine.run.SnapshotPeers.Peer;
import moldau.streams.engine.snapshot.ArchivedSnapshot;
import moldau.streams.engine.snapshot.ReadProof;
import moldau.streams.engine.snapshot.SnapshotArchive;
import moldau.streams.engine.snapshot.SnapshotFetch;
import moldau.streams.engine.snapshot.SnapshotOffer;
import moldau.streams.engine.store.DiskOffsets;
import moldau.streams.engine.task.RemainingTime;
import moldau.streams.engine.task.RestoreStatus;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides whether a snapshot would restore a task faster than its changelogs, and if so fetches it. The job runs on
/// its own thread and does not modify the task's directory, so after any failure the task can restore from its
/// changelogs. A partial download whose source has stopped is kept for a later job to resume.
final class SnapshotJob implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotJob.class);
    /// Restoring one changelog record takes about as long as copying this many snapshot bytes.
    private static final long BYTES_PER_RECORD = 500;
    /// The additional cost of restoring each byte of a changelog record, in copied snapshot bytes.
    private static final long REPLAYED_BYTE_COST = 3;
    /// The job gives up after this many consecutive rounds in which no peer advanced the download.
    private static final int FAILURES_MAX = 3;
    /// The limit on rounds without progress while the peer with the rest of the snapshot is still opening the task.
    private static final int OPENING_ROUNDS_MAX = 40;
    private static final long AGAIN_MS = 500;

    private final Application application;
    private final SnapshotExchange exchange;
    private final Clock clock;
    private final TaskId task;
    private final Map<String, TopicPartition> changelogs;
    private final Set<TopicPartition> inputs;
    private final long lagAcceptable;
    private final RemainingTime pace = new RemainingTime();
    private volatile SnapshotFetch fetch;
    private volatile boolean isCancelled;
    private volatile boolean isDone;
    private volatile boolean isAwaited;
    private volatile boolean isBrokenOff;
    private volatile Fetched fetched;
    /// The size of the snapshot that was last accepted.
    private long offeredBytes;
    /// The bytes that have been received in the current attempt, and the maximum over all attempts.
    private long here;
    private long furthest;

    /// @param topicIds of the task's changelogs
    /// @param asOfMs when its stores were up to date, by the wall clock, or [StoreAge#CURRENT]
    record Fetched(SnapshotOffer offer, Map<String, String> topicIds, long asOfMs) {}

    private static final class NotOpenYet extends IOException {
        NotOpenYet() {
            super("it has not opened the task yet");
        }
    }

    /// @param changelogs by store
    /// @param inputs of the task, which may be changelogs too
    SnapshotJob(Application application, SnapshotExchange exchange, TaskId task,
            Map<String, TopicPartition> changelogs, Set<TopicPartition> inputs) {
        this.inputs = Set.copyOf(inputs);
        this.application = application;
        this.exchange = exchange;
        this.clock = application.world().clock();
        this.task = task;
        this.changelogs = changelogs;
        this.lagAcceptable = application.settings().get(StreamsSettings.ACCEPTABLE_RECOVERY_LAG);
    }

    boolean isDone() {
        return isDone;
    }

    /// Returns the fetched snapshot, or null if the task must restore from its changelogs.
    Fetched fetched() {
        return fetched;
    }

    /// Whether the download was interrupted, and the partial snapshot is kept.
    boolean isBrokenOff() {
        return isBrokenOff;
    }

    /// Marks the task as active, and therefore blocked until this job is done. This call does not wait.
    void await() {
        isAwaited = true;
    }

    /// Makes the job stop soon. Downloaded files are kept for the next job.
    void cancel() {
        isCancelled = true;
        try {
            if (fetch != null) fetch.close();
        } catch (IOException failure) {
            LOG.debug("A connection for a snapshot could not be closed", failure);
        }
    }

    boolean isCancelled() {
        return isCancelled;
    }

    @Override
    public void run() {
        try {
            long ends = sum(application.admin().offsets().at(changelogs.values(), AdminOffsets.LATEST).values());
            if (ends - application.idleState().offsetSums().getOrDefault(task, 0L) > lagAcceptable && mayRead()) {
                Fetched found = fromPeers();
                fetched = found == null && exchange.archive() != null ? fromArchive() : found;
                // Keep a partial download only if the disk still has room to restore the stores from their changelogs.
                isBrokenOff = fetched == null && hasBegun() && freeBytes() > offeredBytes;
            }
            if (fetched == null && !isCancelled && !isBrokenOff) FileTree.delete(exchange.folder().incoming(task));
        } catch (IOException | Refused | Unreachable | InterruptedException failure) {
            if (!isCancelled) LOG.warn("Task {} restores from its changelogs, because it got no snapshot: {}", task,
                    failure.toString());
        } finally {
            application.moves().arrived(task);
            isDone = true;
        }
    }

    private boolean hasBegun() {
        return Files.exists(exchange.folder().incoming(task));
    }

    private long freeBytes() throws IOException {
        return Files.getFileStore(application.directory().path()).getUsableSpace();
    }

    private boolean mayRead() {
        String forbidden = exchange.proof().forbidden(changelogs.values());
        if (forbidden != null) LOG.warn("Task {} cannot use a snapshot: this instance is not authorized to read {}",
                task, forbidden);
        return forbidden == null;
    }

    private static long sum(Collection<Long> numbers) {
        return numbers.stream().mapToLong(Long::longValue).sum();
    }

    private Fetched fromPeers() throws InterruptedException {
        Set<Peer> useless = new HashSet<>();
        for (int failures = 1; !isCancelled; failures++) {
            List<Peer> peers = exchange.holders(task).stream().filter(each -> !useless.contains(each)).toList();
            long before = furthest;
            String why = null;
            int failuresMax = FAILURES_MAX;
            for (Peer each : peers) {
                try {
                    Fetched found = from(each);
                    if (found != null) return found;
                    useless.add(each);
                } catch (ReadProof.Denied denied) {
                    LOG.warn("Task {} gets no snapshot from other instances: {}", task, denied.getMessage());
                    return null;
                } catch (NotOpenYet opening) {
                    why = each + ": " + opening.getMessage();
                    failuresMax = OPENING_ROUNDS_MAX;
                } catch (IOException broken) {
                    why = each + ": " + broken;
                }
            }
            if (why == null || isCancelled) return null;
            if (furthest > before) failures = 0;
            if (failures >= failuresMax) {
                LOG.warn("Task {} got no snapshot from {}. If instances cannot reach each other there,"
                        + " set moldau.snapshot.host.", task, why);
                return null;
            }
            LOG.info("Task {} tries again to get a snapshot, after {}", task, why);
            Thread.sleep(AGAIN_MS);
        }
        return null;
    }

    /// Fetches a snapshot from a peer. Returns null if the peer has no usable one.
    private Fetched from(Peer peer) throws IOException, InterruptedException {
        exchange.turns().acquire();
        try (SnapshotFetch call = new SnapshotFetch(exchange.certificate(), exchange.proof())) {
            fetch = call;
            if (isCancelled) return null;
            long sinceMs = clock.nowMs();
            InetSocketAddress address = new InetSocketAddress(peer.address().getHostString(), peer.address().getPort());
            SnapshotOffer offer = call.ask(address, peer.certificate(), task, changelogs.values());
            if (offer.stores().isEmpty() && !isAwaited && hasBegun()) throw new NotOpenYet();
            Map<String, String> ids = topicIds();
            String objection = objection(offer, ids);
            if (objection != null) {
                LOG.info("Task {} does not use the snapshot from {}: {}", task, peer, objection);
                return null;
            }
            long bytes = offer.bytes();
            here = 0;
            LOG.info("Task {} fetches a snapshot of {} bytes from {}", task, bytes, peer);
            call.take(offer, exchange.folder().incoming(task), count -> came(count, bytes));
            exchange.folder().verifyIncoming(task, offer);
            LOG.info("Task {} received its snapshot in {} ms", task, clock.nowMs() - sinceMs);
            return new Fetched(offer, ids, StoreAge.CURRENT);
        } finally {
            exchange.turns().release();
        }
    }

    private Map<String, String> topicIds() {
        return ChangelogIds.now(application.admin(), changelogs.values().stream().map(TopicPartition::topic).toList());
    }

    /// Fetches the newest usable snapshot from the archive. Returns null if there is none.
    private Fetched fromArchive() throws IOException, InterruptedException {
        SnapshotArchive archive = exchange.archive();
        for (ArchivedSnapshot each : archive.of(task)) {
            if (isCancelled) return null;
            Map<String, String> ids = topicIds();
            String objection = objection(each.offer(), ids);
            if (objection == null) objection = staleness(each);
            if (objection == null) objection = take(each);
            if (objection == null) return new Fetched(each.offer(), ids, asOfMs(each));
            LOG.info("Task {} does not use the snapshot of {} in {}: {}", task, Instant.ofEpochMilli(each.wallMs()),
                    archive, objection);
        }
        return null;
    }

    /// Copies a snapshot from the archive. Returns null on success, or else the reason for the failure.
    private String take(ArchivedSnapshot snapshot) throws InterruptedException {
        long bytes = snapshot.offer().bytes();
        exchange.turns().acquire();
        try {
            here = 0;
            LOG.info("Task {} fetches a snapshot of {} bytes from {}", task, bytes, exchange.archive());
            exchange.archive().take(task, snapshot, exchange.folder().incoming(task), count -> {
                if (isCancelled) throw new IOException("the task was assigned elsewhere");
                came(Math.min(count, bytes - here), bytes);
            });
            exchange.folder().verifyIncoming(task, snapshot.offer());
            return null;
        } catch (IOException failure) {
            return failure.toString();
        } finally {
            exchange.turns().release();
        }
    }

    /// Checks a snapshot's age. If compaction has removed a tombstone written after the snapshot, its key would
    /// survive.
    ///
    /// @return why the snapshot is unusable; null if the changelogs still have all tombstones since it was taken
    private String staleness(ArchivedSnapshot snapshot) {
        TombstoneRetention retention = new TombstoneRetention(application, changelogs.values());
        long ageMs = clock.wallMs() - asOfMs(snapshot);
        for (SnapshotOffer.Store each : snapshot.offer().stores()) {
            String topic = changelogs.get(each.name()).topic();
            if (!retention.isKnown(topic)) {
                return "this instance is not authorized to describe the configuration of " + topic;
            }
            if (retention.mayHaveLost(topic, ageMs)) {
                return "it is older than delete.retention.ms of " + topic + ", so tombstones since then may be gone";
            }
        }
        return null;
    }

    /// Returns when the snapshot's data was current. It reflects the previous commit, up to one commit interval
    /// earlier.
    private long asOfMs(ArchivedSnapshot snapshot) {
        return snapshot.wallMs() - Math.min(application.config().commitIntervalMs(), TaskLoop.NEVER_MS);
    }

    private void came(long count, long all) {
        offeredBytes = all;
        here += count;
        furthest = Math.max(furthest, here);
        application.moves().moving(task, Collections.min(changelogs.values()),
                new RestoreStatus(all - here, all, true, pace.leftMs(all - here, clock.nowMs())));
    }

    /// Returns why an offered snapshot should be rejected, or null to accept it.
    private String objection(SnapshotOffer offer, Map<String, String> ids) throws IOException {
        if (offer.stores().isEmpty()) return "it has no store of the task on disk";
        Path own = application.directory().of(task);
        Map<TopicPartition, Long> had = ChangelogIds.differ(own, ids) ? Map.of() : DiskOffsets.of(own.toFile());
        Map<TopicPartition, Long> starts = application.admin().offsets().at(changelogs.values(), AdminOffsets.EARLIEST);
        Map<TopicPartition, Long> ends = application.admin().offsets().at(changelogs.values(), AdminOffsets.LATEST);
        Map<TopicPartition, Committed> committed =
                Collections.disjoint(inputs, changelogs.values()) ? Map.of() : application.committed(inputs);
        long gained = 0;
        long records = 0;
        for (SnapshotOffer.Store each : offer.stores()) {
            TopicPartition changelog = changelogs.get(each.name());
            if (changelog == null) return "store " + each.name() + " has no changelog here";
            if (!each.topicId().equals(ids.get(changelog.topic())) || each.offset() >= ends.get(changelog)) {
                return "store " + each.name() + " belongs to an earlier topic with the name " + changelog.topic();
            }
            if (inputs.contains(changelog) && each.offset() >= StateChecks.next(committed, changelog)) {
                return "store " + each.name() + " has records of " + changelog + " that the group has not committed";
            }
            if (each.offset() + 1 < starts.get(changelog)) return changelog + " begins after the snapshot ends";
            var mark = new LeaderEpochs.Mark(each.offset(), each.leaderEpoch());
            if (new LeaderEpochs(application.admin()).hasLost(changelog, mark)) {
                return "store " + each.name() + " has records that " + changelog + " may have lost";
            }
            gained += each.offset() + 1 - Math.max(starts.get(changelog), had.getOrDefault(changelog, -1L) + 1);
            records += each.offset() + 1 - starts.get(changelog);
        }
        // The record size is estimated from the snapshot, because a changelog is at least as large as its store.
        double recordCost = BYTES_PER_RECORD + REPLAYED_BYTE_COST * (double) offer.bytes() / Math.max(1, records);
        if (gained <= lagAcceptable || gained * recordCost < offer.bytes()) {
            return "replaying the " + Math.max(0, gained) + " records by which it is ahead is faster";
        }
        long free = freeBytes();
        if (free >= offer.bytes() || hasBegun()) return null;
        return "it has " + offer.bytes() + " bytes, and " + free + " are free";
    }
}
