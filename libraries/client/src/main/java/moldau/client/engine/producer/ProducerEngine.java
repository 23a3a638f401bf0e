package moldau.client.engine.producer;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import moldau.base.World;
import moldau.base.settings.Settings;
import moldau.client.Event;
import moldau.client.Receipt;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.config.IgnoredClientSettings;
import moldau.client.engine.ClosingStep;
import moldau.client.net.Leaders;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.batch.BatchBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The application threads' side of a producer, shared by the plain API and Kafka's. It appends records, and waits for
/// buffer memory, flushes and close. [BatchSender] is the event loop's side.
///
/// The caller first passes each record through [#admit]. Then it calls [#append], or else [#failed] or [#withdrawn]
/// before it reports the failure to the program.
public final class ProducerEngine {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerEngine.class);

    /// The API that uses the engine, which selects the behaviour where the APIs differ.
    public enum Face {
        /// A transaction begins with its first record. Unreachable brokers and missing partitions fail a send at once.
        PLAIN,
        /// A transaction begins with its first record. Brokers and partitions are waited for.
        STREAMS,
        /// A transaction is begun by a call. Brokers and partitions are waited for.
        KAFKA
    }

    private final Face face;
    private final Links links;
    private final Leaders leaders;
    private final SendLimits limits;
    private final SendObserver observer;
    private final TopicsInUse inUse;
    private final TopicLookup topics;
    private final Accumulator gathered;
    private final RoomQueue room;
    private final BatchSender sender;
    private final BacklogCompressor backlog;
    /// Null without a `transactional.id`.
    private final TransactionMachine machine;
    private final AtomicBoolean isClosing = new AtomicBoolean();
    private final ClosingStep release = new ClosingStep();

    private ProducerEngine(Face face, Links links, Settings settings, SendLimits limits, SendObserver observer) {
        this.face = face;
        this.links = links;
        this.limits = limits;
        this.observer = observer;
        this.leaders = new Leaders(links, true);
        this.inUse = new TopicsInUse(links, leaders, settings);
        this.topics = new TopicLookup(links, leaders, inUse, limits.blockMs(), face != Face.PLAIN, observer);
        this.gathered = new Accumulator(limits,
                new Partitioning(settings, leaders::rack, links.random(), links::nowNanos), links::nowNanos);
        this.room = new RoomQueue(gathered);
        this.machine = limits.transactionalId() == null ? null
                : new TransactionMachine(limits.transactionalId(), face != Face.KAFKA);
        this.sender = new BatchSender(links, leaders, limits, gathered, machine, observer);
        this.backlog = new BacklogCompressor(gathered, limits.compression());
        links.failure().onFailure(this::abandon);
        // With acks=0 a broker can report an error only by closing the connection, so that triggers a metadata refresh.
        if (limits.acks() == 0) links.tally().onClosed(inUse::doubt);
    }

    /// Creates an engine.
    ///
    /// @param lent an existing [World] whose first event loop the producer uses, or null to create one
    /// @throws IllegalArgumentException if the settings are contradictory or unsupported
    public static ProducerEngine open(Face face, World lent, Settings settings, SendObserver observer) {
        Partitioning.check(settings);
        SendLimits limits = SendLimits.of(settings, face);
        IgnoredClientSettings.warn(IgnoredClientSettings.PRODUCER, settings);
        Links links = Links.of(lent, settings, limits.blockMs());
        links.stayWithCluster();
        return new ProducerEngine(face, links, settings, limits, observer);
    }

    public TopicLookup topics() {
        return topics;
    }

    public Leaders leaders() {
        return leaders;
    }

    public Links links() {
        return links;
    }

    /// @throws IllegalStateException if this producer is not transactional, or is closed
    public TransactionDriver transactions() {
        if (machine == null) throw new IllegalStateException("This producer has no transactions: set transactional.id");
        checkOpen();
        return sender.transactions;
    }

    /// The value of the setting `transactional.id`; null if there is none.
    public String transactionalId() {
        return limits.transactionalId();
    }

    /// Returns a transactional producer's id and epoch, even after it is closed.
    public TransactionDriver.ProducerEpoch epoch() {
        return sender.transactions.epoch();
    }

    private void checkOpen() {
        if (isClosing.get()) throw new IllegalStateException("the producer is closed");
        links.failure().check();
    }

    public boolean isClosed() {
        return isClosing.get();
    }

    /// Registers a record with the transaction, which cannot commit until the record's result is known.
    ///
    /// @return the transaction's local number, which later calls for this record pass as `turn`
    /// @throws TransactionFailure if the transaction has failed
    /// @throws IllegalStateException if the producer's state does not allow a send
    public long admit() {
        checkOpen();
        return machine == null ? 0 : sender.transactions.admit(face != Face.KAFKA);
    }

    /// Fails the transaction for a record that was not appended, and whose error goes only to its future or callback.
    ///
    /// @param turn the result of [#admit], or negative if the record was not admitted
    public void failed(long turn, RuntimeException why) {
        if (machine == null) return;
        synchronized (gathered) {
            machine.failed(turn, why);
            sender.alarm.wake();
        }
    }

    /// Unregisters a record for which `send` will throw, without failing the transaction.
    public void withdrawn(long turn) {
        if (machine == null) return;
        synchronized (gathered) {
            machine.withdrawn(turn);
            sender.alarm.wake();
        }
    }

    /// Waits for a topic's metadata, for callers that need it before serializing.
    ///
    /// @param partition a partition that must exist, or negative for any
    /// @return the milliseconds waited
    public long awaitTopic(String topic, int partition) {
        if (topics.known(topic, partition) != null) return 0;
        long beganMs = links.nowMs();
        topics.await(topic, partition);
        return links.nowMs() - beganMs;
    }

    /// Copies a record into a batch. `receipt` is called only if that succeeds. It blocks up to `max.block.ms` in
    /// total, for metadata and while `buffer.memory` is full.
    ///
    /// @param waitedMs how much of that time the caller has already used
    /// @return false if the buffer stayed full: see [#noRoom]
    /// @throws RuntimeException [Refused], [Unreachable] or [TransactionFailure]
    public boolean append(long turn, Event event, Receipt receipt, long waitedMs) {
        long size = BatchBuilder.sizeMaxOf(event.key(), event.value(), event.headers());
        checkSize(event.topic(), size);
        long leftMs = limits.blockMs() - waitedMs;
        Leaders.Topic topic = topics.known(event.topic(), event.partition());
        if (topic == null) {
            long beganMs = links.nowMs();
            topic = topics.await(event.topic(), event.partition());
            leftMs -= links.nowMs() - beganMs;
        }
        long timestampMs = event.timestampMs() == Event.NOW ? links.wallMs() : event.timestampMs();
        Leaders.Topic known = topic;
        return tryAppend(turn, event, known, timestampMs, (int) size, receipt, null) || awaitRoom(leftMs, (int) size,
                place -> tryAppend(turn, event, known, timestampMs, (int) size, receipt, place));
    }

    /// @param place null unless the thread has waited for room
    /// @return false if the record has to wait for room
    private boolean tryAppend(long turn, Event event, Leaders.Topic topic, long timestampMs, int size, Receipt receipt,
            RoomQueue.Place place) {
        ProducerBatch sealed = null;
        synchronized (gathered) {
            checkWanted(turn);
            // A callback cannot wait, so it takes what room there is.
            if (!room.admits(size, place) && (!isInCallback() || gathered.isFullFor(size))) {
                gathered.hurry();
                sender.alarm.wake();
                if (place != null) room.refuse(place);
                return false;
            }
            if (place != null) room.leave(place);
            var added = add(turn, event, topic, timestampMs, size, receipt);
            if (added != Accumulator.Added.JOINS) {
                sealed = gathered.takeToCompress();
                inUse.use(event.topic());
                boolean mayWait = added == Accumulator.Added.OPENS && !gathered.isFlushing()
                        && (machine == null || !machine.isCommitting())
                        && sender.alarm.ringsWithin(limits.lingerNanos(), links.nowNanos());
                if (!mayWait) sender.alarm.wake();
            }
        }
        if (sealed != null) backlog.compress(sealed);
        return true;
    }

    /// An error in the middle of a record leaves a batch whose bytes and receipts do not match. It must not be sent.
    private Accumulator.Added add(
            long turn, Event event, Leaders.Topic topic, long timestampMs, int size, Receipt receipt) {
        try {
            return gathered.add(event, topic, timestampMs, size, receipt, turn);
        } catch (Error e) {
            links.failure().report(e);
            throw e;
        }
    }

    private void checkSize(String topic, long size) {
        if (size > limits.requestBytes()) throw tooLarge(topic, size, "max.request.size", limits.requestBytes());
        if (size > limits.bufferBytes() && face == Face.KAFKA) {
            throw tooLarge(topic, size, "buffer.memory", limits.bufferBytes());
        }
    }

    private static Refused tooLarge(String topic, long size, String setting, long limit) {
        return new Refused(Errors.MESSAGE_TOO_LARGE, "topic " + topic,
                "a record of " + size + " bytes is larger than " + setting + ", " + limit);
    }

    /// Runs under the lock, so a record is either refused or among those that `close` waits for.
    private void checkWanted(long turn) {
        links.failure().check();
        if (isClosing.get()) throw new Unreachable("the producer was closed before it took this record");
        if (machine != null) machine.checkWanted(turn);
    }

    private boolean awaitRoom(long timeoutMs, int size, Predicate<RoomQueue.Place> attempt) {
        // Only the event loop frees buffer memory, and callbacks run on it, so waiting there would deadlock.
        if (isInCallback() || timeoutMs <= 0) return false;
        long beganNanos = links.nowNanos();
        RoomQueue.Place place;
        synchronized (gathered) {
            place = room.join(size);
        }
        try {
            while (!attempt.test(place)) {
                long leftMs = timeoutMs - (links.nowNanos() - beganNanos) / 1_000_000;
                if (leftMs <= 0 || !place.awaitChance(leftMs)) return false;
            }
            return true;
        } catch (InterruptedException e) {
            throw Unreachable.interrupted();
        } finally {
            synchronized (gathered) {
                room.leave(place);
            }
            observer.waitedForRoom(links.nowNanos() - beganNanos);
        }
    }

    /// Returns the error message for a record that [#append] found no buffer memory for.
    public String noRoom() {
        return "no room for a record within " + (isInCallback() ? "a callback, which cannot wait"
                : limits.blockMs() + " ms") + ": buffer.memory of " + limits.bufferBytes() + " bytes is full";
    }

    public boolean isInCallback() {
        return links.loop().isCurrent() || release.isCurrent();
    }

    /// Why the records that have waited longest are not written yet; empty if none wait.
    public String waitingFor() {
        synchronized (gathered) {
            return gathered.isEmpty() ? "" : sender.reason(gathered.oldest());
        }
    }

    /// How busy a producer is at one moment.
    public record Load(long bytesHeld, int waitingThreads, int requestsUnderWay) {}

    public Load load() {
        synchronized (gathered) {
            return new Load(gathered.bytesHeld(), room.size(), sender.requestsUnderWay());
        }
    }

    /// Sends the buffered records now, without waiting for `linger.ms`.
    public void sendNow() {
        synchronized (gathered) {
            if (gathered.isEmpty()) return;
            gathered.hurry();
            sender.alarm.wake();
        }
    }

    /// Sends the buffered records, and ignores `linger.ms` until they are done.
    ///
    /// @return a future that completes when the receipts of all earlier records have been called
    public CompletableFuture<Void> flush() {
        synchronized (gathered) {
            CompletableFuture<Void> told = gathered.allTold();
            if (gathered.isEmpty()) return told;
            gathered.flushBegins();
            sender.alarm.wake();
            return told.thenRun(() -> {
                synchronized (gathered) {
                    gathered.flushEnds();
                }
            });
        }
    }

    /// Flushes, ends an open transaction, and closes the connections. Any number of threads may do so at once. Each
    /// waits until all records have their results, except in a callback.
    ///
    /// @param timeoutMs the time after which unfinished records fail, even if another thread would wait longer
    public void close(long timeoutMs) {
        boolean isFirst;
        synchronized (gathered) {
            isFirst = !isClosing.getAndSet(true);
            // The threads that wait for room have to give up.
            gathered.signal();
        }
        if (isInCallback()) {
            // Nothing more is sent, but the event loop still runs the callbacks of finished batches in order.
            stop();
            if (isFirst) Thread.ofPlatform().name("producer-close").daemon().start(this::awaitRelease);
            return;
        }
        try {
            if (timeoutMs > 0) drain(timeoutMs);
        } finally {
            stop();
            awaitRelease();
        }
    }

    private void awaitRelease() {
        // An interrupted thread could not wait for the loop to end.
        boolean wasInterrupted = Thread.interrupted();
        try {
            release.run(this::releaseResources);
        } finally {
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }

    private void drain(long timeoutMs) {
        long beganMs = links.nowMs();
        try {
            flush().get(timeoutMs, TimeUnit.MILLISECONDS);
            if (machine == null || links.failure().hasHappened()) return;
            sender.transactions.end(timeoutMs - (links.nowMs() - beganMs));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException late) {
            LOG.warn("The producer was closed after {} ms, before all records were written: {}", timeoutMs,
                    waitingFor());
        } catch (ExecutionException | Unreachable | TransactionFailure e) {
            LOG.warn("The producer was closed with an open transaction: {}", e.getMessage());
        }
    }

    private void stop() {
        var why = new Unreachable("the producer was closed before this was written");
        inUse.close();
        topics.close();
        synchronized (gathered) {
            if (machine != null) sender.transactions.close(why);
            gathered.close(why);
            sender.alarm.wake();
        }
    }

    /// The client has failed and its event loop has stopped. Every record gets its result and every thread is released.
    private void abandon() {
        RuntimeException why = links.failure().exception();
        inUse.close();
        List<BatchOutcome> untold;
        synchronized (gathered) {
            if (machine != null) sender.transactions.close(why);
            untold = gathered.abandon(why);
        }
        sender.tell(untold);
    }

    private void releaseResources() {
        try {
            links.close();
        } finally {
            sender.close();
            backlog.close();
            // This thread runs the callbacks that the event loop did not run before it stopped.
            List<BatchOutcome> finished;
            synchronized (gathered) {
                finished = gathered.takeFinished();
            }
            sender.tell(finished);
        }
    }
}
