package moldau.client.engine.consumer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import moldau.base.Checks;
import moldau.base.settings.Settings;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.config.PluginCalls;
import moldau.client.consumer.InvalidOffsetException;
import moldau.client.consumer.NoOffsetForPartitionException;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.consumer.OffsetOutOfRangeException;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.ConsumerInbox;
import moldau.client.engine.ConsumerObserver;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.consumer.StartLookup.LookUp;
import moldau.client.net.BrokerRole;
import moldau.client.net.ClientEvent;
import moldau.client.net.Leaders;
import moldau.client.net.Links;
import moldau.client.net.SearchPace;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.Records;
import moldau.wire.conversation.FetchSession;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps records of the assigned partitions coming. One thread, the consumer's: what is heard on
/// the loop is put into the inbox and done there.
public final class RecordFetcher {
    private static final Logger LOG = LoggerFactory.getLogger(RecordFetcher.class);
    private static final short WITHOUT_IDS_MAX = 12;
    private static final byte COMMITTED = 1;
    /// Of what is damaged: so often at once, and so often in all, before it is said. The broker may mend
    /// it, and has to be asked again to notice.
    private static final int DAMAGED_AT_ONCE = 3;
    private static final int DAMAGED_TIMES_MAX = 12;

    private final Links links;
    private final Leaders leaders;
    private final ConsumerInbox inbox;
    private final ConsumerObserver observer;
    private final boolean hasGroup;
    private final Settings settings;
    private final HandedOut<?> handedOut;
    private final byte isolation;
    private final long backoffMs;
    private final int timeoutMs;
    private final String reset;
    private final FirstSeenTopics firstSeen = new FirstSeenTopics();
    private final boolean hasDefaultReset;
    /// See [PlainConsumer#failAtLostPositions].
    boolean failsAtLostPositions;
    private final TruncationCheck truncation;
    private final StartLookup starts;
    private final EndLookup ends;
    private final SearchPace pace;
    private final TreeMap<TopicPartition, ReadPosition> readings = new TreeMap<>();
    /// A copy for other threads.
    private volatile Map<TopicPartition, ReadPosition> assigned = Map.of();
    private final ActivePartitions active = new ActivePartitions(readings.values());
    private final Map<Integer, BrokerSession> sessions = new HashMap<>();
    private final Set<Integer> underWay = new HashSet<>();
    private final FetchBudget budget;
    /// Null while a partition keeps it for the rest of a batch.
    private Records spareReader;
    private long responses;
    /// Null unless the shape limits memory.
    private final BoundedFetching bounded;
    /// Why partitions cannot be read now. Any thread may look.
    private final ConcurrentSkipListMap<TopicPartition, String> troubles = new ConcurrentSkipListMap<>();
    private TopicPartition lastRead = new TopicPartition("", 0);
    private Predicate<String> isSubscribed = _ -> true;
    private boolean pictureAsked;
    private long pictureNotBeforeMs;

    public RecordFetcher(ConsumerContext context, HandedOut<?> handedOut) {
        this.handedOut = handedOut;
        this.links = context.links();
        this.leaders = context.leaders();
        this.inbox = context.inbox();
        this.settings = context.settings();
        this.observer = context.observer();
        this.hasGroup = !context.groupId().isEmpty();
        this.isolation = settings.get(ConsumerSettings.ISOLATION_LEVEL).equals("read_committed")
                ? COMMITTED : 0;
        this.backoffMs = settings.get(ConnectionSettings.RETRY_BACKOFF_MS);
        this.timeoutMs = settings.get(ConnectionSettings.REQUEST_TIMEOUT_MS);
        this.reset = settings.get(ConsumerSettings.AUTO_OFFSET_RESET);
        this.hasDefaultReset = !settings.isGiven(ConsumerSettings.AUTO_OFFSET_RESET);
        this.truncation = new TruncationCheck(context, this, !reset.equals("none"));
        this.starts = new StartLookup(context, this);
        this.ends = new EndLookup(context, this);
        this.budget = new FetchBudget(settings);
        this.pace = new SearchPace(links);
        this.bounded = handedOut instanceof HandedOut.AsRecords<?>(BoundedShape<?> shape)
                ? new BoundedFetching(shape, readings.values(), links.random()) : null;
    }

    public byte isolation() {
        return isolation;
    }

    /// Whether nobody has set `auto.offset.reset`. Its default, `latest`, then skips only the records that were there
    /// before anybody began to read their topic.
    boolean hasDefaultReset() {
        return hasDefaultReset;
    }

    FirstSeenTopics firstSeen() {
        return firstSeen;
    }

    /// Reads these and no others; those that were read go on where they are.
    ///
    /// @return the new ones, without a position
    public List<ReadPosition> assign(Collection<TopicPartition> partitions) {
        var kept = new HashSet<>(partitions);
        for (ReadPosition each : readings.values()) if (!kept.contains(each.partition)) each.discard();
        active.retain(kept);
        readings.keySet().retainAll(kept);
        troubles.keySet().retainAll(readings.keySet());
        var added = new ArrayList<ReadPosition>();
        for (TopicPartition each : partitions) {
            if (readings.containsKey(each)) continue;
            ReadPosition reading = new ReadPosition(each);
            reading.isSubscribed = isSubscribed.test(each.topic());
            readings.put(each, reading);
            active.add(reading);
            added.add(reading);
        }
        assigned = new HashMap<>(readings);
        observer.assigned(assignment());
        return added;
    }

    /// Hands out records of these topics only, whatever is assigned.
    void subscribe(Predicate<String> topics) {
        isSubscribed = topics;
        active.wakeAll();
        for (ReadPosition each : readings.values()) each.isSubscribed = topics.test(each.partition.topic());
    }

    /// A copy, in order.
    public Set<TopicPartition> assignment() {
        return new TreeSet<>(readings.keySet());
    }

    /// Where each partition is read on. A position that its leader has yet to validate is left out.
    public Map<TopicPartition, OffsetAndMetadata> positions() {
        var now = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (ReadPosition each : readings.values()) if (each.isSure()) now.put(each.partition, each.next());
        return now;
    }

    /// The leader's epoch of the record before `offset`, if that is where the partition is read on.
    int epochBefore(TopicPartition partition, long offset) {
        ReadPosition reading = readings.get(partition);
        return reading != null && reading.position() == offset ? reading.leaderEpoch : ReadPosition.NO_EPOCH;
    }

    /// The id of the topic that an offset counts the records of; [Uuid#ZERO] if it is not known.
    /// Callable from any thread.
    Uuid topicIdOf(TopicPartition partition, long offset) {
        ReadPosition reading = assigned.get(partition);
        return reading == null ? Uuid.ZERO : reading.topicIdAt(offset);
    }

    /// The topics of the assigned partitions. Callable from any thread.
    List<String> topics() {
        return assigned.keySet().stream().map(TopicPartition::topic).distinct().sorted().toList();
    }

    /// Why the first partition that cannot be read cannot; empty if all can.
    public String waitingFor() {
        var first = troubles.firstEntry();
        return first == null ? "" : first.getKey() + ": " + first.getValue();
    }

    public Collection<ReadPosition> readings() {
        return readings.values();
    }

    /// As [ActivePartitions#list].
    List<ReadPosition> activeReadings() {
        return active.list();
    }

    boolean reads(ReadPosition reading) {
        return readings.get(reading.partition) == reading;
    }

    public ReadPosition reading(TopicPartition partition) {
        ReadPosition reading = readings.get(partition);
        if (reading != null) return reading;
        throw new IllegalStateException(partition + " is not assigned: see assignment() for what is read");
    }

    /// Has all partitions for which nobody has said where to begin do so where `auto.offset.reset` says.
    ///
    /// @throws Refused if it says nowhere, also of a log that was cut; its cause is what programs written for Kafka
    ///     expect
    public void beginTheRest() {
        truncation.tell();
        List<TopicPartition> lacking = null;
        for (ReadPosition each : active.list()) {
            if (!each.isNowhere() || beginByPolicy(each)) continue;
            if (lacking == null) lacking = new ArrayList<>();
            lacking.add(each.partition);
            // Somebody may commit an offset before the next poll.
            if (hasGroup) each.resume();
        }
        if (lacking == null) return;
        throw noPosition(lacking.getFirst(), hasGroup ? "the group has not committed an offset"
                : "no offset to start from", new NoOffsetForPartitionException(lacking));
    }

    /// @return false if `auto.offset.reset` is none
    private boolean beginByPolicy(ReadPosition reading) {
        switch (reset) {
            case "earliest" -> reading.begin(AdminOffsets.EARLIEST);
            case "latest" -> reading.begin(AdminOffsets.LATEST);
            case "none" -> {
                return false;
            }
            default -> {
                String length = reset.substring(reset.indexOf(':') + 1);
                reading.begin(Math.max(0, links.wallMs() - Duration.parse(length).toMillis()));
            }
        }
        reading.beginsByDefault = hasDefaultReset;
        return true;
    }

    /// Replaces a position that the log does not have. Without a policy, nothing that is left is skipped.
    ///
    /// @return false if `auto.offset.reset` is none
    boolean replacePosition(ReadPosition reading) {
        if (failsAtLostPositions) return false;
        if (!hasDefaultReset) return beginByPolicy(reading);
        reading.begin(AdminOffsets.EARLIEST);
        return true;
    }

    static Refused noPosition(TopicPartition partition, String why, InvalidOffsetException cause) {
        var refused = new Refused(Errors.OFFSET_OUT_OF_RANGE, partition.toString(),
                why + ", and auto.offset.reset is none");
        refused.initCause(cause);
        return refused;
    }

    /// Hands out records that are here, partition by partition in turn. It throws only while it has handed out none,
    /// for they would be lost: what stands in the way is met again by the next call.
    ///
    /// @param taker is given each with its partition
    /// @return how many
    public int take(int countMax, BiConsumer<TopicPartition, Object> taker) {
        int taken = 0;
        long bytes = 0;
        List<ReadPosition> order = inTurn();
        // A batch that the last poll has left open is finished first, or each partition would hold a decompressed one.
        ReadPosition open = order.size() > 1 && order.getLast().hasOpenBatch() ? order.getLast() : null;
        // That partition then yields, unless the others have too little to fill the poll.
        long openCountMin = countMax;
        for (ReadPosition each : order) if (each != open) openCountMin -= each.fetchOffset() - each.position();
        if (open != null) Collections.rotate(order, 1);
        for (ReadPosition each : order) {
            long from = each.position();
            int before = taken;
            long bytesLeft = budget.pollBytesMax() - bytes;
            Throwable obstacle = null;
            Records reader = readerOf(each);
            try {
                while (taken < countMax && each.hasChunk() && obstacle == null && each.bytesRead() < bytesLeft
                        && (each != open || each.hasOpenBatch() || taken < openCountMin)) {
                    Object next = null;
                    try {
                        next = each.next(reader);
                    } catch (RuntimeException | Error e) {
                        obstacle = obstacle(each, e, taken == 0);
                    }
                    if (next == null) continue;
                    taker.accept(each.partition, next);
                    taken++;
                }
            } finally {
                putBack(each, reader);
            }
            bytes += each.bytesRead();
            if (taken > before) observer.consumed(each.partition, taken - before, each.takeBytesRead());
            else if (each.position() > from && taker instanceof PositionTaker moves) moves.advanced(each.partition);
            tellStanding(each);
            if (obstacle != null && taken == 0) throw PluginCalls.rethrow(obstacle);
            if (obstacle != null) break;
            if (taken == countMax || bytes >= budget.pollBytesMax()) {
                lastRead = each.partition;
                break;
            }
        }
        if (taken > 0) budget.polled(bytes);
        return taken;
    }

    private Records readerOf(ReadPosition reading) {
        if (bounded != null) return bounded.records();
        if (reading.takeReader() instanceof Records kept) return kept;
        Records spare = spareReader;
        spareReader = null;
        return spare == null ? new Records() : spare;
    }

    private void putBack(ReadPosition reading, Records reader) {
        if (bounded != null) return;
        if (reading.isInBatch()) reading.keepReader(reader);
        else if (spareReader == null) spareReader = reader;
        else reader.close();
    }

    /// As [FetchBudget#pollBytesMax].
    public void limitPolls(long bytes) {
        budget.limitPolls(bytes);
    }
    /// Keeps the reading in front of what could not be read.
    ///
    /// @param isTold whether the program hears of it now
    /// @return what it is to hear; null if that is fetched again first
    private Throwable obstacle(ReadPosition reading, Throwable thrown, boolean isTold) {
        if (thrown instanceof FetchedBatches.Shapeless shapeless) {
            if (isTold) reading.shapeAgain();
            return shapeless.getCause();
        }
        if (thrown instanceof Refused why && why.code() == Errors.CORRUPT_MESSAGE) return damaged(reading) ? null : why;
        reading.discard();
        return thrown;
    }

    private void tellStanding(ReadPosition reading) {
        if (!reading.hasPosition() || reading.endOffset == ReadPosition.NOWHERE) return;
        observer.stands(reading.partition, Math.max(0, reading.endOffset - reading.position()),
                reading.startOffset < 0 ? -1 : reading.position() - reading.startOffset, reading.near);
    }

    /// The partitions that have records to hand out, from the one after that which was read last.
    private List<ReadPosition> inTurn() {
        ReadPosition inBatch = bounded == null ? null : bounded.inBatch();
        if (inBatch != null) return List.of(inBatch);
        List<ReadPosition> order = active.after(lastRead);
        order.removeIf(each -> !each.isReadable() || !each.hasChunk());
        return order;
    }

    /// What came next of a partition is damaged: nothing of it is passed over.
    ///
    /// @return whether to go on trying
    private boolean damaged(ReadPosition reading) {
        reading.discard();
        links.log().tell(ClientEvent.BATCH_CORRUPT, reading.partition, "The batch at offset " + reading.position()
                + " of " + reading.partition + " is corrupt, and is fetched again");
        if (++reading.damagedTimes > DAMAGED_TIMES_MAX) {
            reading.damagedTimes = DAMAGED_AT_ONCE;
            reading.notBeforeMs = links.nowMs() + backoffMs;
            return false;
        }
        if (reading.damagedTimes > DAMAGED_AT_ONCE) reading.notBeforeMs = links.nowMs() + backoffMs;
        return true;
    }

    /// Has the next [#ask] look up where a partition ends, unless that is known.
    public void wantEnd(TopicPartition partition) {
        ends.want(reading(partition));
    }

    /// Takes the end offset of a partition, which need not be assigned.
    public void learnEnd(TopicPartition partition, long offset) {
        if (readings.get(partition) instanceof ReadPosition reading) reading.endOffset = offset;
    }

    /// Asks for what is missing: positions, leaders, records.
    public void ask() {
        long nowMs = links.nowMs();
        var fetches = new LinkedHashMap<Integer, List<WantedOffset>>();
        var lookUps = new LinkedHashMap<Integer, List<LookUp>>();
        var doubts = new LinkedHashMap<Integer, List<TruncationCheck.Doubt>>();
        var unknown = new ArrayList<String>();
        active.refresh(leaders.version(), nowMs);
        assert !Checks.ALL || active.missesNothing(nowMs) : "I101: a poll would skip a partition that has changed";
        for (ReadPosition each : active.list()) {
            if (nowMs < each.notBeforeMs && each.failures > 0) searchDuringBackoff(each, nowMs, unknown);
            if (nowMs < each.notBeforeMs || each.doubt != null) continue;
            boolean lookUp = !each.hasPosition() && each.beginAt != null && !each.asking;
            boolean isHearsay = each.hasPosition() && !each.isSure();
            if (!lookUp && !isHearsay && !each.wantsMore(nowMs)) continue;
            Leaders.Topic topic = topic(each);
            int leader = topic == null ? Leaders.NOBODY : topic.leader(each.partition.partition());
            if (leader == Leaders.NOBODY || leaders.endpoint(leader) == null) {
                if (!unknown.contains(each.partition.topic())) unknown.add(each.partition.topic());
                continue;
            }
            int epoch = topic.epochs()[each.partition.partition()];
            if (!underWay.contains(each.askedLeader)) each.askedLeader = leader;
            // The topic was found to be a new one just now: its beginning is looked up by the next call.
            if (!lookUp && !each.hasPosition()) continue;
            if (lookUp) {
                if (each.beginsByDefault && firstSeen.isLater(topic, each.partition.partition())) {
                    each.begin(AdminOffsets.EARLIEST);
                }
                lookUps.computeIfAbsent(leader, _ -> new ArrayList<>()).add(new LookUp(each, each.beginAt, epoch));
            } else if (each.isInDoubtUnder(epoch)) {
                doubts.computeIfAbsent(leader, _ -> new ArrayList<>()).add(new TruncationCheck.Doubt(each, epoch));
            } else if (!each.paused) {
                int from = isNearKnown(each, nowMs) ? each.near : leader;
                if (underWay.contains(from)) continue;
                fetches.computeIfAbsent(from, _ -> new ArrayList<>()).add(each.wanted());
            }
        }
        if (!unknown.isEmpty()) askPicture(unknown);
        lookUps.forEach(starts::ask);
        ends.ask();
        doubts.forEach(truncation::ask);
        sessions.forEach((broker, session) -> {
            if (!session.quiet.isEmpty() && !underWay.contains(broker)) fetches.putIfAbsent(broker, List.of());
        });
        if (bounded != null && !bounded.drain()) return;
        int brokers = fetches.size() + underWay.size();
        fetches.forEach((broker, ready) -> {
            if (bounded != null) {
                fetch(broker, ready, settings.get(ConsumerSettings.FETCH_MAX_BYTES));
            } else {
                int bytes = budget.responseBytes(session(broker).distance, brokers, active.list());
                if (budget.makeRoom(broker, brokers, active.list(), bytes, nowMs)) fetch(broker, ready, bytes);
            }
        });
    }

    private BrokerSession session(int broker) {
        return sessions.computeIfAbsent(broker, _ -> new BrokerSession(timeoutMs));
    }

    /// A backoff spares the broker that has failed, so it ends when the partition has another leader.
    private void searchDuringBackoff(ReadPosition reading, long nowMs, List<String> unknown) {
        if (!links.searchesEagerly()) return;
        int leader = leaders.leader(reading.partition);
        String topic = reading.partition.topic();
        if (leader != Leaders.NOBODY && leader != reading.askedLeader) {
            reading.askedLeader = leader;
            reading.notBeforeMs = nowMs;
        } else if (pace.searchesDuringBackoff(reading.failures) && !unknown.contains(topic)) {
            unknown.add(topic);
        }
    }

    /// Whether a partition is to be read from another replica than its leader, which is asked again in
    /// time whether that is still the nearest.
    private boolean isNearKnown(ReadPosition reading, long nowMs) {
        if (reading.near == ReadPosition.NOBODY) return false;
        if (nowMs >= reading.nearUntilMs || leaders.endpoint(reading.near) == null) reading.near = ReadPosition.NOBODY;
        return reading.near != ReadPosition.NOBODY;
    }

    /// @return null if nothing is known of it, or only what is older than the reading knows
    private Leaders.Topic topic(ReadPosition reading) {
        String name = reading.partition.topic();
        int index = reading.partition.partition();
        Leaders.Topic topic = leaders.topic(name);
        if (topic != null && hasDefaultReset) firstSeen.see(topic);
        if (topic == null || topic.leader(index) == Leaders.NOBODY) return topic;
        if (reading.isInPredecessorOf(topic.id())) moveToSuccessor(topic);
        int least = reading.leastEpochIn(topic.id());
        int epoch = topic.epochs()[index];
        if (epoch == ReadPosition.NO_EPOCH || epoch >= least) return topic;
        leaders.seen(reading.partition, least);
        return null;
    }

    /// Paused partitions move too, because one commit names one id for all partitions of a topic.
    private void moveToSuccessor(Leaders.Topic topic) {
        for (ReadPosition each : readings.values()) {
            if (!each.partition.topic().equals(topic.name())) continue;
            if (each.isInPredecessorOf(topic.id())) beginAgain(each);
            each.leastEpochIn(topic.id());
        }
    }

    /// The topic was deleted and created again while it was read. All its records are newer than the position, so
    /// reading on from there, or from the end, would skip some. With `auto.offset.reset=none` the program decides.
    private void beginAgain(ReadPosition reading) {
        LOG.warn("Topic {} was deleted and created again, so offset {} of {} no longer counts",
                reading.partition.topic(), reading.position(), reading.partition);
        reading.leaveTopic();
        if (!reset.equals("none")) reading.begin(AdminOffsets.EARLIEST);
        else if (hasGroup) reading.resume();
    }

    void askPicture(List<String> topics) {
        if (pictureAsked || links.nowMs() < pictureNotBeforeMs) return;
        pictureAsked = true;
        leaders.refresh(topics).whenComplete((_, failure) -> inbox.add(() -> {
            pictureAsked = false;
            pictureNotBeforeMs = links.nowMs() + (failure == null ? pace.pauseMs(backoffMs) : backoffMs);
            if (failure != null && failure.getCause() instanceof Refused refused) throw refused;
            for (String each : topics) {
                Leaders.Topic topic = leaders.topic(each);
                if (failure == null && topic != null) refuseForGood(topic);
            }
            if (failure == null) logMissingPartitions();
        }));
    }

    private void logMissingPartitions() {
        for (ReadPosition each : active.list()) {
            Leaders.Topic topic = leaders.topic(each.partition.topic());
            if (topic != null && topic.error() == Errors.NONE && each.partition.partition() >= topic.partitions()) {
                links.log().tell(ClientEvent.TOPIC_MISSING, topic.name(),
                        "Partition " + each.partition + " does not exist: its topic has " + topic.partitions());
            }
        }
    }
    private static void refuseForGood(Leaders.Topic topic) {
        if (topic.error() != Errors.NONE && !Errors.retriable(topic.error())) {
            throw TopicRefusal.of(topic.error(), topic.name());
        }
    }

    private void fetch(int broker, List<WantedOffset> ready, int responseBytes) {
        BrokerSession session = session(broker);
        underWay.add(broker);
        var request = FetchRequest.DEFAULT
                .withMaxWaitMs(settings.get(ConsumerSettings.FETCH_MAX_WAIT_MS))
                .withMinBytes(settings.get(ConsumerSettings.FETCH_MIN_BYTES))
                .withMaxBytes(responseBytes)
                .withIsolationLevel(isolation)
                .withRackId(settings.get(ConsumerSettings.CLIENT_RACK));
        request = session.request(request, bounded == null ? ready : bounded.choose(ready),
                budget.partitionBytes(readings.size(), links.nowMs()));
        List<WantedOffset> wanted = session.wanted();
        short versionMax = session.hasTopicIds() ? Short.MAX_VALUE : WITHOUT_IDS_MAX;
        if (bounded != null) {
            fetchBounded(broker, wanted, bounded.limited(request, wanted), versionMax);
            return;
        }
        long sentMs = links.nowMs();
        for (WantedOffset each : ready) {
            ReadPosition reading = readings.get(each.of);
            boolean isQuiet = reading.onlyAwaitsRecords(sentMs) && reading.askedLeader == leaders.leader(each.of);
            if (isQuiet) active.makeQuiet(reading, each, session);
        }
        var firstByteMs = new AtomicLong();
        IntPredicate onSize = _ -> {
            firstByteMs.set(links.nowMs() - sentMs);
            return true;
        };
        links.ask(role(broker, wanted), request, versionMax, timeoutMs, onSize).whenComplete((answer, failure) -> {
            var times = new BrokerDistance.Times(firstByteMs.get(), links.nowMs() - sentMs);
            inbox.addForPoll(() -> fetched(broker, wanted, (FetchResponse) answer, failure, times));
        });
    }

    /// Any in-sync replica may be read from (KIP-392).
    private BrokerRole role(int broker, List<WantedOffset> wanted) {
        return leaders.role(leaders.endpoint(broker), metadata -> BrokerRole.holdsForAny(metadata,
                wanted.stream().map(each -> each.of).toList(),
                each -> each.leaderId() != broker && !each.isrNodes().contains(broker)));
    }

    private void fetchBounded(int broker, List<WantedOffset> wanted, FetchRequest request, short versionMax) {
        FetchClaims.Claim claim = bounded.claim();
        links.ask(role(broker, wanted), request, versionMax, timeoutMs, claim).whenComplete((answer, failure) -> {
            claim.keep((FetchResponse) answer);
            inbox.addForPoll(() -> {
                FetchResponse kept = claim.open();
                bounded.ended(wanted, claim.tooLargeBytes());
                if (kept == null && (failure == null || claim.tooLargeBytes() > 0)) underWay.remove(broker);
                else fetched(broker, wanted, kept, failure, BrokerDistance.Times.UNMEASURED);
            });
        });
    }

    private void fetched(int broker, List<WantedOffset> wanted, FetchResponse answer, Throwable failure,
            BrokerDistance.Times times) {
        underWay.remove(broker);
        FetchSession<WantedOffset> session = sessions.get(broker).session;
        if (failure != null) {
            session.reset();
            session(broker).distance.failed();
            if (!(failure instanceof Unreachable)) throw unexpected(failure);
            holdBack(wanted, failure.getMessage());
            return;
        }
        if (answer.errorCode() != Errors.NONE) {
            session.refused(answer.errorCode());
            boolean ofSession = answer.errorCode() == Errors.FETCH_SESSION_ID_NOT_FOUND
                    || answer.errorCode() == Errors.INVALID_FETCH_SESSION_EPOCH
                    || answer.errorCode() == Errors.FETCH_SESSION_TOPIC_ID_ERROR;
            if (ofSession) return;
            if (!Errors.retriable(answer.errorCode())) throw new Refused(answer.errorCode(), "fetch", null);
            holdBack(wanted, Errors.message(answer.errorCode()));
            return;
        }
        session.answered(answer);
        long bytes = 0;
        long count = 0;
        var array = new AnswerArray(links.spares(), broker, ++responses);
        for (var topic : answer.responses()) {
            String name = null;
            long bytesBefore = bytes;
            long countBefore = count;
            for (var row : topic.partitions()) {
                if (bounded == null) array.includes(row.records());
                WantedOffset of = session.member(topic, row.partitionIndex());
                FetchedBatches<?> batches = of == null ? null : arrived(of, row);
                if (batches == null) continue;
                batches.liesIn(array);
                if (batches.size() > 0) of.lastServed = array.number;
                name = of.topic();
                bytes += batches.size();
                count += batches.recordCount();
            }
            if (name != null) observer.fetched(name, bytes - bytesBefore, count - countBefore);
        }
        array.release();
        session(broker).distance.answered(bytes, times);
        observer.fetched(times.lastByteMs(), answer.throttleTimeMs(), bytes, count);
    }

    static RuntimeException unexpected(Throwable failure) {
        return failure instanceof RuntimeException e ? e : new IllegalStateException(failure);
    }

    private void holdBack(List<WantedOffset> wanted, String why) {
        var topics = new ArrayList<String>();
        for (var each : wanted) {
            ReadPosition reading = readings.get(each.of);
            if (reading != null) holdBack(reading, why);
            if (!topics.contains(each.topic())) topics.add(each.topic());
        }
        askPicture(topics);
    }

    /// What failed is tried again later, and with the leader.
    void holdBack(ReadPosition reading, String why) {
        reading.wake();
        troubles.put(reading.partition, why);
        // A change of leader costs each partition one failure.
        if (reading.failures > 0) {
            links.log().tell(ClientEvent.FETCH_FAILED, reading.partition.topic(),
                    reading.partition + " cannot be read: " + why);
        }
        reading.near = ReadPosition.NOBODY;
        reading.notBeforeMs = links.nowMs() + links.patience().retry().ms(++reading.failures, links.random());
    }

    void recovered(ReadPosition reading) {
        reading.failures = 0;
        troubles.remove(reading.partition);
    }

    /// @return the records that came; null if none did
    private FetchedBatches<?> arrived(WantedOffset wanted, FetchResponse.Partition row) {
        ReadPosition reading = readings.get(wanted.of);
        // Moved meanwhile: what came belongs elsewhere.
        if (reading == null || !reading.awaits(wanted)) return null;
        reading.wake();
        short error = row.errorCode();
        if (error == Errors.NONE) {
            recovered(reading);
            reading.fetched();
            if (row.preferredReadReplica() != ReadPosition.NOBODY) {
                reading.near = row.preferredReadReplica();
                reading.nearUntilMs = links.nowMs() + settings.get(ConnectionSettings.METADATA_MAX_AGE_MS);
            }
            reading.endOffset = isolation == COMMITTED ? row.lastStableOffset() : row.highWatermark();
            reading.startOffset = row.logStartOffset();
            if (row.records() == null || !row.records().hasRemaining()) {
                tellStanding(reading);
                return null;
            }
            var batches = new FetchedBatches<>(wanted.of, row.records(), wanted.offset(),
                    isolation == COMMITTED ? row.abortedTransactions() : null,
                    settings.get(ConsumerSettings.CHECK_CRCS), handedOut);
            reading.add(batches);
            return batches;
        } else if (error == Errors.OFFSET_OUT_OF_RANGE) {
            // The position of a paused partition stays as it is. It is fetched again when it is resumed.
            if (reading.hasChunk() || reading.paused) return null;
            // Another replica may lack what its leader has.
            if (reading.near != ReadPosition.NOBODY) {
                holdBack(reading, Errors.message(error));
            } else if (replacePosition(reading)) {
                reading.outOfRange = wanted.offset();
            } else {
                throw noPosition(wanted.of, "offset " + wanted.offset() + " is out of range",
                        new OffsetOutOfRangeException(Map.of(wanted.of, wanted.offset())));
            }
        } else if (error == Errors.CORRUPT_MESSAGE) {
            if (!damaged(reading)) {
                throw new Refused(error, wanted.of.toString(),
                        "the batch at offset " + wanted.offset() + " is corrupt");
            }
        } else if (Errors.retriable(error) || error == Errors.FENCED_LEADER_EPOCH) {
            holdBack(List.of(wanted), Errors.message(error));
        } else if (error == Errors.TOPIC_AUTHORIZATION_FAILED) {
            throw TopicRefusal.of(error, wanted.topic());
        } else {
            throw new Refused(error, wanted.of.toString(), null);
        }
        return null;
    }

    public void close() {
        readings.values().forEach(ReadPosition::discard);
        if (spareReader != null) spareReader.close();
        if (bounded != null) bounded.close();
    }
}
