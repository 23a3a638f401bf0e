package moldau.proxy;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import moldau.client.RebalanceListener;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.consumer.CloseOptions.GroupMembershipOperation;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.http.RecordReader;
import moldau.http.RecordReader.Read;
import moldau.http.RecordTooLarge;
import moldau.http.Refusal;
import moldau.proxy.JsonSlice.Members;
import moldau.records.format.JsonSpelling;
import moldau.wire.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A consumer of API v2, which lives in this node between the requests of its owner. Only the holder of [#lock] may
/// use it.
final class ConsumerInstance {
    private static final Logger LOG = LoggerFactory.getLogger(ConsumerInstance.class);
    private static final long MATCH_NANOS = Duration.ofSeconds(5).toNanos();
    private static final Duration CLOSING = Duration.ofSeconds(5);

    final ReentrantLock lock = new ReentrantLock(true);
    final ProxyDialect dialect;
    /// The HTTP client's IP address, which brokers use to check the consumer's ACLs.
    final String address;
    volatile long usedNanos = System.nanoTime();
    /// Whether the group assigns the partitions.
    boolean isSubscribed;

    private final Map<String, String> settings;
    private final BooleanSupplier passwordIsValid;
    /// Whether it takes the classic group protocol if the cluster or the group lacks the newer one.
    private final boolean mayFallBack;
    private final String group;
    private final EmbeddedFormat format;
    private final boolean commitsByItself;
    private final long timeoutMs;
    private final ReaderSlots.Slot slot;
    private volatile RecordReader reader;
    private boolean isClassic;
    /// The subscription's pattern; null if it names its topics.
    private String pattern;
    private long matchedNanos;
    private boolean hasUncommitted;
    /// The positions of the last automatic commit that succeeded.
    private Map<TopicPartition, OffsetAndMetadata> committed = Map.of();
    private boolean isClosed;

    /// @param usual the default dialect, which applies unless the request has a setting that only one dialect knows
    ConsumerInstance(ProxyCall call, Members given, ProxyDialect usual, ReaderSlots slots) {
        group = call.http().part("group");
        address = call.address();
        passwordIsValid = call.caller().isValid();
        dialect = given.has("enable.auto.commit") ? ProxyDialect.STRIMZI
                : given.has("auto.commit.enable") ? ProxyDialect.CONFLUENT : usual;
        format = EmbeddedFormat.named(given.text("format", "binary"), ProxyError.INVALID_CONSUMER_SETTING);
        String commits = given.text("enable.auto.commit", given.text("auto.commit.enable", "true"));
        commitsByItself = commits.equalsIgnoreCase("true");
        if (!commitsByItself && !commits.equalsIgnoreCase("false")) {
            throw new ProxyError(ProxyError.INVALID_CONSUMER_SETTING, "automatic commits must be true or false");
        }
        timeoutMs = given.numberOrDefault("consumer.request.timeout.ms",
                given.numberOrDefault("requestWaitMs", 1_000, Integer.MAX_VALUE), Integer.MAX_VALUE);
        long bytesMin = given.numberOrDefault("fetch.min.bytes",
                given.numberOrDefault("responseMinBytes", 1, Integer.MAX_VALUE), Integer.MAX_VALUE);
        String protocol = given.text("group.protocol", "consumer").toLowerCase(Locale.ROOT);
        mayFallBack = !given.has("group.protocol");
        isClassic = protocol.equals("classic");
        // Only these settings are passed on. Others could name files or classes of the node.
        var chosen = new HashMap<>(Map.of("group.id", group, "group.protocol", protocol,
                "isolation.level", given.text("isolation.level", "read_committed"),
                "fetch.min.bytes", "" + Math.max(1, bytesMin)));
        if (given.has("auto.offset.reset")) {
            chosen.put("auto.offset.reset",
                    given.text("auto.offset.reset", "").replace("smallest", "earliest").replace("largest", "latest"));
        }
        settings = call.consumerSettings(chosen);
        slot = slots.take(call.caller().user());
        try {
            reader = new RecordReader(call.http().memory(), settings);
        } catch (RuntimeException | Error e) {
            slot.close();
            if (!(e instanceof IllegalArgumentException)) throw e;
            throw new ProxyError(ProxyError.INVALID_CONSUMER_SETTING, e.getMessage());
        }
    }

    PlainConsumer consumer() {
        return reader.consumer();
    }

    void subscribe(List<String> topics) {
        consumer().subscribe(topics);
        pattern = null;
        isSubscribed = true;
    }

    void subscribeMatching(ProxyCall call, String expression) {
        if (isClassic) {
            List<String> topics = new TopicPattern(expression).among(MetadataRoutes.topicNames(call));
            if (topics.isEmpty()) consumer().unsubscribe();
            else if (!topics.equals(consumer().topics())) consumer().subscribe(topics);
            matchedNanos = System.nanoTime();
        } else {
            consumer().subscribeMatching(expression, RebalanceListener.NONE);
        }
        pattern = expression;
        isSubscribed = true;
    }

    void unsubscribe() {
        consumer().unsubscribe();
        pattern = null;
        isSubscribed = false;
    }

    /// Reads the next records. A cluster with the features of Kafka 3.9 refuses the consumer group protocol, and so
    /// does a group of classic members that cannot be converted. That shows only when the member joins.
    private int poll(ProxyCall call, Duration wait, Consumer<Read> taker) {
        if (isClassic && pattern != null && System.nanoTime() - matchedNanos > MATCH_NANOS) {
            subscribeMatching(call, pattern);
        }
        try {
            return call.http().withPresentToken(() -> reader.poll(wait, taker));
        } catch (Refused e) {
            boolean isOfProtocol = e.code() == Errors.UNSUPPORTED_VERSION || e.code() == Errors.GROUP_ID_NOT_FOUND;
            if (!isOfProtocol || !isSubscribed || isClassic || !mayFallBack) throw e;
            becomeClassic(call);
            return reader.poll(wait, taker);
        }
    }

    private void becomeClassic(ProxyCall call) {
        List<String> topics = consumer().topics();
        settings.put("group.protocol", "classic");
        RecordReader refused = reader;
        reader = new RecordReader(call.http().memory(), settings);
        isClassic = true;
        refused.close();
        if (pattern == null) subscribe(topics);
        else subscribeMatching(call, pattern);
    }

    boolean isClosed() {
        return isClosed;
    }

    /// Returns whether the consumer's event loop has died, or its password is no longer valid. The client must then
    /// create a new instance, which resumes from the last commit.
    boolean hasFailed() {
        return reader.hasFailed() || !passwordIsValid.getAsBoolean();
    }

    /// Gives back the memory of the records that were fetched ahead.
    void rest() {
        reader.rest();
    }

    /// Responds with the next records. If that fails, the consumer goes back to the first of them.
    void sendRecords(ProxyCall call) throws IOException {
        if (!format.isAcceptedBy(call.http().header("Accept"))) {
            throw new ProxyError(ProxyError.WRONG_FORMAT, "this consumer needs Accept: " + format.mediaType());
        }
        if (!isSubscribed && consumer().assignment().isEmpty()) {
            throw new ProxyError(ProxyError.WRONG_STATE, "the consumer has no subscription and no assignment");
        }
        commitDelivered();
        var firsts = new HashMap<TopicPartition, Long>();
        boolean isSent = false;
        try (var page = new ResponsePage(call.http().memory())) {
            collect(call, page, firsts);
            if (!page.isEmpty()) call.checkCallerWaits();
            page.send(call.http(), format.mediaType(), "", "");
            isSent = true;
            // Positions are committed even after an empty response. Otherwise the next instance would reset to a later
            // end offset and skip records.
            hasUncommitted |= !page.isEmpty() || !consumer().positions().equals(committed);
        } finally {
            if (!isSent) firsts.forEach(this::goBack);
        }
    }

    /// @param firsts gets the first offset that is taken of each partition
    private void collect(ProxyCall call, ResponsePage page, Map<TopicPartition, Long> firsts) {
        long wanted = call.http().number("max_bytes", -1, -1, Long.MAX_VALUE);
        long bytesMax = wanted <= 0 ? ResponsePage.BYTES_MAX : Math.min(wanted, ResponsePage.BYTES_MAX);
        var filling = new Filling(new RecordJson(call, format, JsonSpelling.STANDARD, bytes -> reader.need(bytes)),
                page, bytesMax, firsts);
        try {
            Duration wait = call.timeout(timeoutMs);
            while (!filling.isFull && poll(call, wait, filling) > 0) wait = Duration.ZERO;
        } finally {
            filling.leftOut.forEach(this::goBack);
        }
        RuntimeException failure = filling.failure;
        boolean isOfRecord =
                failure instanceof ProxyError || failure instanceof Refusal || failure instanceof RecordTooLarge;
        // The records before a failing one are returned first. The next request then gets the error.
        if (failure != null && (page.isEmpty() || !isOfRecord)) throw failure;
    }

    /// Puts records into a page, until that is full or a record fails.
    private final class Filling implements Consumer<Read> {
        private final RecordJson json;
        private final ResponsePage page;
        private final long bytesMax;
        private final Map<TopicPartition, Long> firsts;
        /// The first offset of each partition that was handed out and is not in the page.
        private final Map<TopicPartition, Long> leftOut = new HashMap<>();
        private boolean isFull;
        private RuntimeException failure;

        Filling(RecordJson json, ResponsePage page, long bytesMax, Map<TopicPartition, Long> firsts) {
            this.json = json;
            this.page = page;
            this.bytesMax = bytesMax;
            this.firsts = firsts;
        }

        @Override
        public void accept(Read read) {
            Received record = read.record();
            var partition = new TopicPartition(record.topic(), record.partition());
            firsts.putIfAbsent(partition, record.offset());
            byte[] written = isFull ? null : written(read);
            boolean fits = written != null && (page.isEmpty() || page.bytes() + written.length <= bytesMax)
                    && page.add(written);
            if (!fits) leftOut.putIfAbsent(partition, record.offset());
            // Going back discards what was fetched, so the page also ends if a record like this one would not fit.
            isFull = !fits || page.bytes() + written.length > bytesMax;
            if (isFull) reader.endPoll();
        }

        /// Returns null if the record fails. It must not throw, because the consumer is in the middle of a poll.
        private byte[] written(Read read) {
            try {
                return json.of(read.whole(), 0);
            } catch (RuntimeException e) {
                failure = e;
                return null;
            }
        }
    }

    private void goBack(TopicPartition partition, long offset) {
        if (consumer().assignment().contains(partition)) consumer().seek(partition, offset);
    }

    /// An automatic commit waits for the owner's next request, which shows that the last response has arrived.
    void commitDelivered() {
        if (!commitsByItself || !hasUncommitted) return;
        try {
            Map<TopicPartition, OffsetAndMetadata> positions = consumer().positions();
            consumer().commitOffsets(positions);
            committed = positions;
        } catch (Refused e) {
            if (ProxyError.of(e).status() == 403) throw e;
            LOG.info("The REST proxy could not commit for group {}, whose records will be read again: {}", group,
                    e.getMessage());
        }
        hasUncommitted = false;
    }

    /// Closes the consumer.
    ///
    /// @param isAsked whether the client requested the close. If not, it may have died before processing the last
    ///     response, so nothing is committed.
    void close(boolean isAsked) {
        if (isClosed) return;
        isClosed = true;
        try (slot; RecordReader _ = reader) {
            try {
                if (isAsked) commitDelivered();
            } finally {
                consumer().close(CLOSING, GroupMembershipOperation.DEFAULT);
            }
        } catch (Refused | Unreachable e) {
            if (isAsked) throw e;
            LOG.info("A consumer of the REST proxy could not leave group {}: {}", group, e.getMessage());
        }
    }
}
