package moldau.trials.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// The calls of [RandomCalls] that write records and run transactions, mostly in an order that is allowed.
final class TwinProducer {
    static final long FIRST_TIMESTAMP_MS = 1_000;
    static final int REQUEST_BYTES_MAX = 20_000;
    private static final String UNSERIALIZABLE = "unserializable";

    private final TwinStage stage;
    private final CallLog log;
    private final Random random;
    private final Map<String, Object> settings;
    private final boolean isTransactional;
    private KafkaProducer<String, String> producer;
    private boolean isInTransaction;
    /// Whether the open transaction has a record in the log.
    private boolean hasWritten;
    private boolean hasFailed;
    private boolean isFenced;
    private int count;

    TwinProducer(TwinStage stage, CallLog log, Random random, Map<String, Object> settings) {
        this.stage = stage;
        this.log = log;
        this.random = random;
        this.settings = settings;
        this.isTransactional = settings.containsKey("transactional.id");
        open();
    }

    private void open() {
        var texts = new StringSerializer();
        Serializer<String> values = (topic, value) -> {
            if (UNSERIALIZABLE.equals(value)) throw new SerializationException("made by the test");
            return texts.serialize(topic, value);
        };
        producer = new KafkaProducer<>(settings, texts, values);
        isInTransaction = false;
        hasWritten = false;
        hasFailed = false;
        isFenced = false;
        if (isTransactional) log.run("initTransactions", producer::initTransactions);
    }

    void close() {
        producer.close(Duration.ZERO);
    }

    /// Apache's producer takes `request.timeout.ms` to close if it has to abort a transaction without records.
    void reopen() {
        if (isInTransaction && !hasWritten) end(false);
        log.run("close the producer", producer::close);
        log.run("send after close", () -> producer.send(record("late")));
        open();
    }

    private ProducerRecord<String, String> record(String value) {
        TopicPartition to = RandomCalls.oneOf(random, RandomCalls.partitions(stage));
        boolean isByKey = random.nextInt(3) == 0;
        String key = isByKey || random.nextBoolean() ? "k" + random.nextInt(10) : null;
        long timestampMs = FIRST_TIMESTAMP_MS + count + random.nextInt(5);
        var record = new ProducerRecord<>(to.topic(), isByKey ? null : to.partition(), timestampMs, key, value);
        if (random.nextInt(4) == 0) record.headers().add("h", new byte[1]).add("g", null);
        return record;
    }

    private void beginIfDue() {
        if (isTransactional && !isInTransaction && random.nextInt(20) > 0) begin();
    }

    private void begin() {
        isInTransaction |= log.run("beginTransaction", producer::beginTransaction);
    }

    /// Of several records of a fenced producer, timing decides which are refused at once and which later.
    void send() {
        beginIfDue();
        var records = new ArrayList<ProducerRecord<String, String>>();
        for (int left = isFenced ? 1 : 1 + random.nextInt(6); left > 0; left--) {
            records.add(record(random.nextInt(8) == 0 ? null : "v" + count++));
        }
        send("send", records, isInTransaction && !isFenced && random.nextInt(3) == 0);
    }

    void sendBadRecord() {
        beginIfDue();
        // Apache's producer looks at the record before it looks at its transaction, and ours afterwards.
        if (isTransactional && (!isInTransaction || hasFailed)) return;
        switch (random.nextInt(3)) {
            case 0 -> send("send too much", List.of(record("x".repeat(REQUEST_BYTES_MAX))), false);
            case 1 -> send("send to no topic", List.of(new ProducerRecord<>("no topic", "v")), false);
            default -> send("send what has no bytes", List.of(record(UNSERIALIZABLE)), false);
        }
    }

    /// @param commits whether a commit takes the place of the flush
    private void send(String call, List<ProducerRecord<String, String>> records, boolean commits) {
        var callbacks = new ConcurrentSkipListMap<Integer, String>();
        var futures = new ArrayList<Future<RecordMetadata>>();
        for (ProducerRecord<String, String> each : records) {
            int index = futures.size();
            try {
                futures.add(producer.send(each, (metadata, why) -> callbacks.merge(
                        index, why == null ? describe(metadata) : CallLog.describe(why), String::concat)));
            } catch (RuntimeException e) {
                log.say(call, CallLog.describe(e));
                if (!(e instanceof SerializationException)) abandon();
                return;
            }
        }
        if (commits) end(true);
        log.run("flush", producer::flush);
        List<String> outcomes = futures.stream().map(each -> CallLog.outcome(() -> describe(each.get()))).toList();
        hasFailed |= outcomes.stream().anyMatch(each -> each.startsWith("later"));
        hasWritten |= isInTransaction && outcomes.stream().anyMatch(each -> !each.startsWith("later"));
        log.say(call, outcomes);
        log.say("callbacks", callbacks.values());
    }

    /// Apache's producer keeps a record although `send` has thrown for the state of its transaction. It would hold up
    /// the next flush, or be written in the next transaction.
    private void abandon() {
        if (isInTransaction) end(false);
        producer.close(Duration.ZERO);
        open();
    }

    private static String describe(RecordMetadata metadata) {
        return metadata.topic() + "-" + metadata.partition() + ":" + metadata.offset() + "@" + metadata.timestamp()
                + "/" + metadata.serializedKeySize() + "+" + metadata.serializedValueSize();
    }

    void endTransaction() {
        if (isInTransaction || random.nextInt(6) == 0) end(random.nextInt(3) > 0);
    }

    private void end(boolean commits) {
        boolean hasEnded = commits ? log.run("commitTransaction", producer::commitTransaction)
                : log.run("abortTransaction", producer::abortTransaction);
        isInTransaction &= !hasEnded;
        hasWritten &= !hasEnded;
        hasFailed &= !hasEnded;
        if (isTransactional) stage.awaitMarkers();
    }

    void callOutOfOrder() {
        if (random.nextBoolean()) begin();
        else log.run("initTransactions again", producer::initTransactions);
    }

    /// Lets another producer take the transactional id, goes on for a few calls, and starts over.
    void fence() {
        if (!isTransactional) return;
        stage.fenceProducer();
        stage.awaitMarkers();
        isFenced = true;
        log.say("another producer", "took over");
        for (int left = 1 + random.nextInt(3); left > 0 && isFenced; left--) {
            if (random.nextBoolean()) send();
            else endTransaction();
        }
        reopen();
    }

    /// The transaction ends at once, because its offsets keep the group's consumers waiting.
    void sendOffsets(String whose, Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata member) {
        beginIfDue();
        String what = isTransactional || !offsets.isEmpty() ? whose : "without anything";
        log.run("sendOffsetsToTransaction " + what, () -> producer.sendOffsetsToTransaction(offsets, member));
        if (isInTransaction && random.nextInt(4) > 0) end(true);
        if (isInTransaction) end(false);
        if (isInTransaction) reopen();
    }
}
