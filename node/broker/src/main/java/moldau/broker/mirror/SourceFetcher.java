package moldau.broker.mirror;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.base.Guard;
import moldau.base.Printable;
import moldau.broker.carrier.PeerLine;
import moldau.broker.partition.Shard;
import moldau.broker.remote.Portion;
import moldau.log.TopicPartition;
import moldau.state.cluster.ConfigResource;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.Api;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.Response;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.TopicMirror;

/// Fetches for the partitions of one mirror that one event loop leads, with one request at a time for each broker of
/// the source. It fetches as a consumer does, up to the high watermark and including open transactions.
final class SourceFetcher {
    private static final int WAIT_MS = 250;
    private static final int PARTITION_BYTES = 1 << 20;
    private static final int THROTTLED_BYTES_MIN = 1 << 10;
    private static final int EPOCHS_SINCE = 12;
    private static final int IDS_SINCE = 13;
    private static final long REFRESH_MS = 2_000;
    private static final long URGENT_REFRESH_MS = 250;
    /// How soon the fetcher looks again at what is held back: by the throttle, by followers or after a failure.
    private static final int HELD_MS = 20;
    private static final long HELD_NANOS = HELD_MS * 1_000_000L;
    /// A mirror that is level with a busy source would fetch nearly every batch by itself, which costs both clusters
    /// more than the bytes do. After an answer that left nothing at the source, it lets batches gather for this long.
    private static final long GATHER_NANOS = 25_000_000L;
    /// How far above the source's the leader epoch is raised. A raise affects all partitions of a topic, so it leaves
    /// room for several elections.
    private static final int EPOCH_ROOM = 10;

    private final Shard shard;
    private final Guard guard;
    private final MirrorBoard board;
    private final TargetCluster target;
    private final SourceCluster source;
    /// For each broker of the source.
    private final Map<Integer, PeerLine> lines = new TreeMap<>();
    private final Portion portion = new Portion(SourceCluster.FETCH_BYTES);
    /// The partitions in fetch order. One that gets records moves to the end, so that full responses starve none.
    private final Set<MirroredPartition> partitions = new LinkedHashSet<>();
    /// The brokers of the source that have a fetch under way, or the pause after one.
    private final Set<Integer> busy = new TreeSet<>();
    private final Set<String> raising = new TreeSet<>();
    private MirrorDefinition mirror;
    private long refreshedMs = Long.MIN_VALUE / 2;
    private boolean isRefreshUrgent = true;
    private String unreachable = "";
    /// Whether a partition waits for its followers. No event says when that ends, so the fetcher looks again soon, and
    /// does not park the other partitions' fetch for long.
    private boolean isAnyHeld;
    private boolean willSend;
    private boolean isClosed;

    SourceFetcher(Shard shard, Guard guard, MirrorBoard board, TargetCluster target, SourceCluster source,
            MirrorDefinition mirror) {
        this.guard = guard;
        this.shard = shard;
        this.board = board;
        this.target = target;
        this.source = source;
        this.mirror = mirror;
    }

    /// @return false if the change needs other connections
    boolean adopts(MirrorDefinition changed) {
        if (!changed.phase().copies() || !source.serves(changed)) return false;
        mirror = changed;
        return true;
    }

    void add(MirroredPartition partition) {
        partitions.add(partition);
    }

    void tick() {
        partitions.removeIf(each -> !each.isCurrent());
        long nowMs = shard.clock().nowMs();
        if (!partitions.isEmpty() && nowMs - refreshedMs >= (isRefreshUrgent ? URGENT_REFRESH_MS : REFRESH_MS)) {
            refreshedMs = nowMs;
            isRefreshUrgent = false;
            var topics = new TreeSet<String>();
            for (MirroredPartition each : partitions) topics.add(each.topic());
            LoopFutures.finish(
                    LoopFutures.noting(source.refresh(topics).thenRun(this::refreshed), why -> unreachable = why),
                    shard.loop(), guard);
        }
        send();
    }

    private void refreshed() {
        unreachable = "";
        // A fetch from a dead leader may hang for a long time, so partitions whose leader has moved abandon it.
        for (MirroredPartition each : partitions) {
            SourceCluster.Topic topic = source.topic(each.topic());
            SourceCluster.Leader leader = topic == null ? null : topic.leaders().get(each.index());
            if (each.fetch instanceof Fetch sent && leader != null && leader.broker() != sent.broker) each.fetch = null;
        }
        sendIn(0);
    }

    private void sendIn(long nanos) {
        if (willSend) return;
        willSend = true;
        shard.loop().at(shard.clock().nowNanos() + nanos, () -> {
            willSend = false;
            guard.run(this::send);
        });
    }

    private void send() {
        if (isClosed) return;
        if (!board.charge(mirror, 0, shard.clock().nowNanos())) {
            sendIn(HELD_NANOS);
            return;
        }
        var ready = new TreeMap<Integer, Map<MirroredPartition, SourceCluster.Leader>>();
        isAnyHeld = false;
        String replaced = source.whyReplaced();
        for (MirroredPartition each : partitions) {
            if (!each.isCurrent() || !mayFetch(each)) continue;
            if (replaced != null) {
                each.stops("", "Nothing is copied: " + replaced);
                continue;
            }
            SourceCluster.Topic topic = source.topic(each.topic());
            if (topic == null && !unreachable.isEmpty()) each.waits(unreachable);
            SourceCluster.Leader leader = topic == null ? null : each.route(topic);
            if (leader == null || source.endpoint(leader.broker()) == null) {
                isRefreshUrgent = true;
                if (leader != null) each.waits("the source does not name the address of broker " + leader.broker());
            } else if (leader.epoch() >= each.partition.leaderEpoch()) {
                each.waits(MirroredPartition.EPOCH_TOO_LOW);
                raiseEpoch(each, leader.epoch());
            } else if (!busy.contains(leader.broker())) {
                ready.computeIfAbsent(leader.broker(), _ -> new LinkedHashMap<>()).put(each, leader);
            }
        }
        ready.forEach((broker, its) -> new Fetch(broker).send(its));
        if (isAnyHeld) sendIn(HELD_NANOS);
    }

    private boolean mayFetch(MirroredPartition one) {
        try {
            if (!one.mayFetch()) return false;
            boolean isHeld = one.isAheadOfFollowers();
            isAnyHeld |= isHeld;
            return !isHeld;
        } catch (RuntimeException | Error failure) {
            shard.broken(one.partition, failure);
            return false;
        }
    }

    /// One request and its answer.
    private final class Fetch implements Link.Reply {
        private final int broker;
        /// An answer names a topic by its name or by its id at the source, depending on its version.
        private final Map<String, AskedTopic> byName = new HashMap<>();
        private final Map<Uuid, AskedTopic> byId = new HashMap<>();
        private final List<MirroredPartition> requested = new ArrayList<>();

        private record AskedTopic(Uuid id, Map<Integer, MirroredPartition> partitions) {}

        Fetch(int broker) {
            this.broker = broker;
        }

        void send(Map<MirroredPartition, SourceCluster.Leader> leaders) {
            PeerLine line = lines.computeIfAbsent(broker, _ -> new PeerLine(source.fetching(), guard));
            var to = new PeerLine.Target(source.addressee(broker), source.endpoint(broker));
            var offer = line.versions(to) == null ? null : line.versions(to).get(Api.FETCH);
            boolean hasEpochs = offer == null || offer.maxVersion() >= EPOCHS_SINCE;
            int bytes = mirror.bytesPerSecond() == 0 ? portion.bytes()
                    : (int) Math.min(portion.bytes(), Math.max(THROTTLED_BYTES_MIN, mirror.bytesPerSecond() / 4));
            boolean hasIds = true;
            var topics = new ArrayList<FetchRequest.Topic>();
            List<FetchRequest.Partition> rows = null;
            for (var each : leaders.entrySet()) {
                MirroredPartition one = each.getKey();
                AskedTopic topic = topic(one.topic());
                hasIds &= !topic.id().isZero();
                if (rows == null || !topics.getLast().topic().equals(one.topic())) {
                    rows = new ArrayList<>();
                    topics.add(new FetchRequest.Topic(one.topic(), topic.id(), rows));
                }
                rows.add(one.request(each.getValue(), Math.min(bytes, PARTITION_BYTES), hasEpochs));
                one.fetch = this;
                requested.add(one);
                topic.partitions().put(one.index(), one);
            }
            busy.add(broker);
            var request = FetchRequest.DEFAULT.withMaxWaitMs(isAnyHeld ? HELD_MS : WAIT_MS).withMinBytes(1)
                    .withMaxBytes(bytes).withTopics(topics).withWantsLogState(true);
            line.fetch(hasIds ? to : new PeerLine.Target(to.node(), to.at(), IDS_SINCE - 1), request, this);
        }

        /// The id is the one that the source's metadata gave. [MirroredPartition#route] has compared it with the
        /// expected one.
        private AskedTopic topic(String name) {
            AskedTopic known = byName.get(name);
            if (known != null) return known;
            String id = source.topic(name).id();
            var topic = new AskedTopic(id.isEmpty() ? Uuid.ZERO : Uuid.parse(id), new HashMap<>());
            byName.put(name, topic);
            byId.put(topic.id(), topic);
            return topic;
        }

        @Override
        public void answered(Response response, int version) {
            if (!isClosed) guard.run(() -> handleResponse((FetchResponse) response, version));
        }

        private void handleResponse(FetchResponse answer, int version) {
            if (answer.errorCode() != Errors.NONE) {
                failed(MirrorFailure.text(answer.errorCode(), "the source refuses to fetch", null));
                return;
            }
            portion.arrived();
            boolean hasRecords = false;
            boolean isBehind = false;
            for (FetchResponse.Topic topic : answer.responses()) {
                AskedTopic known = version >= IDS_SINCE ? byId.get(topic.topicId()) : byName.get(topic.topic());
                if (known == null) continue;
                for (FetchResponse.Partition row : topic.partitions()) {
                    MirroredPartition of = known.partitions().get(row.partitionIndex());
                    if (of == null || of.fetch != this || !of.isCurrent()) continue;
                    of.fetch = null;
                    hasRecords |= row.records() != null && row.records().hasRemaining();
                    take(of, row);
                    isBehind |= of.isCurrent() && of.isBehind();
                }
            }
            end(hasRecords && !isBehind ? GATHER_NANOS : 0);
        }

        @Override
        public void unanswered(Silence why) {
            if (isClosed) return;
            portion.missed();
            guard.run(() -> failed(Printable.escape(why.why())));
        }

        private void failed(String why) {
            isRefreshUrgent = true;
            for (MirroredPartition each : requested) if (each.fetch == this && each.isCurrent()) each.waits(why);
            end(HELD_NANOS);
        }

        private void end(long pauseNanos) {
            for (MirroredPartition each : requested) if (each.fetch == this) each.fetch = null;
            if (pauseNanos == 0) shard.loop().atTurnEnd(this::next);
            else shard.loop().at(shard.clock().nowNanos() + pauseNanos, this::next);
        }

        private void next() {
            busy.remove(broker);
            guard.run(SourceFetcher.this::send);
        }
    }

    private void take(MirroredPartition of, FetchResponse.Partition row) {
        if (row.errorCode() == Errors.OFFSET_OUT_OF_RANGE) {
            requestOffsetRange(of);
        } else if (row.errorCode() != Errors.NONE) {
            isRefreshUrgent = true;
            of.waits(MirrorFailure.text(row.errorCode(), "the source refuses to fetch", null));
        } else {
            int bytes = row.records() == null ? 0 : row.records().remaining();
            if (bytes > 0 && partitions.remove(of)) partitions.add(of);
            board.charge(mirror, bytes, shard.clock().nowNanos());
            try {
                int epoch = of.fetched(row);
                if (epoch >= 0) raiseEpoch(of, epoch);
            } catch (RuntimeException | Error failure) {
                shard.broken(of.partition, failure);
            }
        }
    }

    private void requestOffsetRange(MirroredPartition of) {
        var question = new Object();
        of.fetch = question;
        TopicPartition name = of.partition.name();
        String id = source.topic(of.topic()).id();
        var problems = new ArrayList<String>();
        LoopFutures.finish(source.offsets(List.of(name), SourceCluster.EARLIEST, problems::add).thenAcceptBoth(
                source.offsets(List.of(name), SourceCluster.LATEST, problems::add), (starts, ends) -> {
                    if (isClosed || of.fetch != question || !of.isCurrent()) return;
                    of.fetch = null;
                    boolean isKnown = starts.containsKey(name) && ends.containsKey(name)
                            && source.topic(of.topic()).id().equals(id);
                    try {
                        if (isKnown) of.outOfRange(starts.get(name), ends.get(name));
                        else of.waits(problems.isEmpty() ? "the source did not return offsets" : problems.getFirst());
                    } catch (RuntimeException | Error failure) {
                        shard.broken(of.partition, failure);
                    }
                }), shard.loop(), guard);
    }

    private void raiseEpoch(MirroredPartition of, int sourceEpoch) {
        if (!raising.add(of.topic())) return;
        long wanted = (long) sourceEpoch + EPOCH_ROOM;
        for (SourceCluster.Leader each : source.topic(of.topic()).leaders().values()) {
            wanted = Math.max(wanted, (long) each.epoch() + EPOCH_ROOM);
        }
        var raised = target.alter(ConfigResource.topic(of.topic()), Map.of(TopicMirror.EPOCH_MIN, "" + wanted));
        LoopFutures.finish(LoopFutures.noting(raised, why -> {
            if (of.isCurrent()) of.waits(why);
        }).thenRun(() -> raising.remove(of.topic())), shard.loop(), guard);
    }

    void close() {
        isClosed = true;
        for (MirroredPartition each : partitions) each.fetch = null;
        lines.values().forEach(PeerLine::close);
        source.close();
    }
}
