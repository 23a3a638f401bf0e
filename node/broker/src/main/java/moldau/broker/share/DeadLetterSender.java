package moldau.broker.share;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import moldau.base.Disk;
import moldau.base.Guard;
import moldau.base.Printable;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.broker.config.ConfigLayers;
import moldau.broker.config.Configs;
import moldau.broker.config.ShareGroupConfigs;
import moldau.broker.config.ShareGroupSettings;
import moldau.broker.config.TopicConfigs;
import moldau.broker.config.TopicSettings;
import moldau.broker.controller.ControllerChannel;
import moldau.broker.coordinator.Brokers;
import moldau.broker.logging.Seldom;
import moldau.broker.partition.Component;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.broker.partition.Waiter;
import moldau.log.Appended;
import moldau.log.Log;
import moldau.log.Origin;
import moldau.log.tier.RemoteRun;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.TopicImage;
import moldau.state.share.DeliveryRules;
import moldau.state.share.StateBatch;
import moldau.wire.Errors;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.batch.Header;
import moldau.wire.batch.Records;
import moldau.wire.batch.TooLargeToUnpack;
import moldau.wire.batch.Validated;
import moldau.wire.batch.Validation;
import moldau.wire.conversation.BatchWrite;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.ProduceResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the records that a share group has given up to its dead-letter topic (KIP-1191). On one loop.
///
/// Transient errors are retried without limit, and the group's start offset waits meanwhile. Records are discarded
/// without a dead letter only if the topic is not set up for them or rejects them permanently, and that is logged.
public final class DeadLetterSender implements Component {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterSender.class);
    private static final String HEADER = "__dlq.errors.";
    private static final int HEADER_HEAP_BYTES = 128;
    private static final long PAUSE_NANOS = 250_000_000;
    private static final int TIMEOUT_MS = 20_000;
    private static final int CREATE_VERSION = 7;
    private static final int PRODUCE_VERSION = 12;

    private final Shard shard;
    private final Shards shards;
    private final Configs configs;
    private final Brokers brokers;
    private final ControllerChannel controller;
    private final Seldom troubles;
    private boolean isStopped;

    /// @param sent gets the last offset whose dead letter was written or discarded
    private record Parcel(
            Partition source, String group, ShareGroupConfigs.Terms terms, StateBatch dead, Guard guard,
            LongConsumer sent) {
        String topic() {
            return terms.deadLetterTopic();
        }
    }

    public DeadLetterSender(Shard shard, Shards shards, Configs configs, Brokers brokers,
            ControllerChannel controller) {
        this.shard = shard;
        this.shards = shards;
        this.configs = configs;
        this.brokers = brokers;
        this.controller = controller;
        this.troubles = new Seldom(shard.clock());
    }

    /// Tries once to send dead letters for the first records of `dead`, as many as fit into one batch. The caller
    /// retries, because it knows whether the letters are still wanted, and where.
    ///
    /// @param sent later gets the last finished offset or, after a backoff, the offset before `dead` if none was
    ///     finished. It may not be called if this broker no longer leads `source`.
    void send(Partition source, String group, ShareGroupConfigs.Terms terms, StateBatch dead, Guard guard,
            LongConsumer sent) {
        var parcel = new Parcel(source, group, terms, dead, guard, sent);
        int leaderEpoch = source.leaderEpoch();
        shard.loop().insist(guard.task(() -> {
            if (isLed(parcel, leaderEpoch)) send(parcel);
        }));
    }

    private boolean isLed(Parcel parcel, int leaderEpoch) {
        return !isStopped && parcel.source.leaderEpoch() == leaderEpoch;
    }

    private void send(Parcel parcel) {
        ConfigLayers layers = configs.layers(shard.image());
        String prefix = layers.effective().get(ShareGroupSettings.ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX);
        TopicImage topic = shard.image().topic(parcel.topic());
        if (parcel.topic().isEmpty()) {
            parcel.sent.accept(parcel.dead.last());
        } else if (!parcel.topic().startsWith(prefix)) {
            drop(parcel, "its name has to begin with " + prefix + " (errors.deadletterqueue.topic.name.prefix)");
        } else if (topic == null) {
            boolean mayCreate =
                    layers.effective().get(ShareGroupSettings.ERRORS_DEADLETTERQUEUE_AUTO_CREATE_TOPICS_ENABLE);
            if (mayCreate) create(parcel);
            else drop(parcel, "the topic does not exist: create it with errors.deadletterqueue.group.enable=true");
        } else if (!TopicConfigs.effective(layers, shard.image().config(ConfigResource.topic(topic.name())).toMap())
                .get(TopicSettings.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE)) {
            drop(parcel, "it needs errors.deadletterqueue.group.enable=true");
        } else {
            produce(parcel, topic, configs.of(topic.name(), shard.image()).rules().batchBytesMax());
        }
    }

    private void create(Parcel parcel) {
        var topic = CreateTopicsRequest.Topic.DEFAULT.withName(parcel.topic())
                .withNumPartitions(-1).withReplicationFactor((short) -1)
                .withConfigs(List.of(
                        new CreateTopicsRequest.Config(TopicSettings.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE.key(), "true"),
                        new CreateTopicsRequest.Config(TopicSettings.MESSAGE_TIMESTAMP_TYPE.key(), "CreateTime")));
        var request = CreateTopicsRequest.DEFAULT.withTopics(List.of(topic)).withTimeoutMs(TIMEOUT_MS);
        controller.ask(request, CREATE_VERSION, shard.loop(), parcel.guard.callback(response -> {
            short error = response instanceof CreateTopicsResponse it && !it.topics().isEmpty()
                    ? it.topics().getFirst().errorCode() : Errors.REQUEST_TIMED_OUT;
            if (error == Errors.INVALID_TOPIC_EXCEPTION) drop(parcel, "that is not a valid topic name");
            else again(parcel, error == Errors.TOPIC_ALREADY_EXISTS ? Errors.NONE : error);
        }));
    }

    /// Only the leader of the topic knows how large a batch it takes: its segments may be smaller than the limit of a
    /// batch, and its own settings may differ from ours. So a batch that is too large is halved until it fits.
    private void produce(Parcel parcel, TopicImage topic, int bytesMax) {
        int index = parcel.source.name().partition() % topic.partitionCount();
        int leader = topic.partition(index).leader();
        Letters letters;
        try {
            letters = write(parcel, bytesMax);
        } catch (DiskFault | Malformed _) {
            again(parcel, Errors.KAFKA_STORAGE_ERROR);
            return;
        }
        if (letters == null) {
            again(parcel, Errors.NONE);
            return;
        }
        int bytes = letters.batch.remaining();
        int leaderEpoch = parcel.source.leaderEpoch();
        Consumer<Short> outcome = error -> shard.loop().insist(parcel.guard.task(() -> {
            // A batch larger than bytesMax holds a single letter without key and value, so it cannot shrink.
            boolean canShrink = isTooLarge(error) && bytes <= bytesMax;
            if (error == Errors.NONE) parcel.sent.accept(letters.last);
            else if (canShrink && isLed(parcel, leaderEpoch)) produce(parcel, topic, bytes / 2);
            else if (!canShrink && isFinal(error)) drop(parcel, Errors.message(error));
            else again(parcel, error);
        }));
        if (brokers.isSelf(leader)) {
            Shard there = shards.of(topic.id(), index);
            ShareLoop.on(there.loop(),
                    parcel.guard.task(() -> append(there.partition(topic.id(), index), letters.batch, outcome)));
            return;
        }
        var write = new BatchWrite(topic.name(), topic.id(), index, letters.batch);
        brokers.ask(leader, write.request(TIMEOUT_MS), response -> {
            ProduceResponse.Partition result = BatchWrite.result(response);
            outcome.accept(result == null ? Errors.NETWORK_EXCEPTION : result.errorCode());
        });
    }

    private static boolean isFinal(short error) {
        return error == Errors.INVALID_RECORD || isTooLarge(error);
    }

    private static boolean isTooLarge(short error) {
        return error == Errors.MESSAGE_TOO_LARGE || error == Errors.RECORD_LIST_TOO_LARGE;
    }

    /// On the partition's loop.
    private static void append(Partition partition, ByteBuffer batch, Consumer<Short> outcome) {
        if (partition == null || !partition.isLeader() || !partition.leading().hasEnoughInSync()) {
            outcome.accept(partition != null && partition.isLeader()
                    ? Errors.NOT_ENOUGH_REPLICAS : Errors.NOT_LEADER_OR_FOLLOWER);
            return;
        }
        Shard shard = partition.shard();
        Validated validated =
                new Validation().validate(batch, partition.rules(), PRODUCE_VERSION, shard.clock().wallMs());
        if (!(validated instanceof Validated.Accepted accepted)) {
            short error = ((Validated.Rejected) validated).error();
            outcome.accept(isTooLarge(error) ? error : Errors.INVALID_RECORD);
            return;
        }
        try {
            var appended = partition.append(
                    accepted.buffer().limit(accepted.position() + accepted.size()).position(accepted.position()),
                    Origin.CLIENT);
            shard.writeGathered();
            if (appended == Appended.Refused.LARGER_THAN_SEGMENT || appended == Appended.Refused.TOO_LARGE) {
                outcome.accept(Errors.RECORD_LIST_TOO_LARGE);
                return;
            }
            if (appended instanceof Appended.At at && at.lastOffset() < partition.log().endOffset()) {
                partition.whenCommitted(at.lastOffset() + 1, new Outcome(outcome));
                return;
            }
        } catch (RuntimeException | Error failure) {
            shard.broken(partition, failure);
        }
        outcome.accept(Errors.KAFKA_STORAGE_ERROR);
    }

    private record Outcome(Consumer<Short> outcome) implements Waiter {
        @Override
        public void committed() {
            outcome.accept(Errors.NONE);
        }

        @Override
        public void failed(short error) {
            outcome.accept(error);
        }
    }

    /// @param last the offset of the last record that has a letter in `batch`
    private record Letters(ByteBuffer batch, long last) {}

    /// @return null while the records are on their way from the tier
    private Letters write(Parcel parcel, int bytesMax) {
        var originals = new HashMap<Long, moldau.wire.batch.Record>();
        long last = parcel.terms.copiesRecords() ? read(parcel, bytesMax, originals) : parcel.dead.last();
        if (last < 0) return null;
        long wallMs = shard.clock().wallMs();
        try (var builder = new BatchBuilder()) {
            builder.begin();
            long room = bytesMax - Batch.HEADER_SIZE;
            long offset = parcel.dead.first();
            for (; offset <= last; offset++) {
                List<Header> headers = headers(parcel, offset);
                var original = originals.get(offset);
                ByteBuffer key = original == null ? null : original.key();
                ByteBuffer value = original == null ? null : original.value();
                if (original != null) headers = withOwn(original, headers, bytesMax - Batch.HEADER_SIZE);
                long size = BatchBuilder.sizeMaxOf(key, value, headers);
                if (size > room && builder.count() > 0) break;
                builder.append(wallMs, size > room ? null : key, size > room ? null : value, headers);
                room -= size;
            }
            ByteBuffer built = builder.build(Head.DEFAULT);
            return new Letters(ByteBuffer.allocate(built.remaining()).put(built).flip(), offset - 1);
        }
    }

    /// Puts the record's own headers before the letter's, unless that would leave no room for its key and value.
    private static List<Header> withOwn(moldau.wire.batch.Record original, List<Header> added, long room) {
        List<Header> all = Stream.concat(
                original.headers().stream().filter(each -> !each.key().startsWith(HEADER)), added.stream()).toList();
        return BatchBuilder.sizeMaxOf(original.key(), original.value(), all) <= room ? all : added;
    }

    /// Reads the originals of the dead records from one batch of the log. Deleted records have none.
    ///
    /// @return the last offset that was covered, or -1 while the batch is being read from remote storage
    private static long read(Parcel parcel, int bytesMax, Map<Long, moldau.wire.batch.Record> into) {
        Log log = parcel.source.log();
        StateBatch dead = parcel.dead;
        if (dead.first() < log.earliestOffset()) return Math.min(dead.last(), log.earliestOffset() - 1);
        if (parcel.source.isRemote(dead.first())) {
            RemoteRun run = parcel.source.tier().read(dead.first(), 1, true, false);
            return run == null ? -1 : read(new Batch().wrap(run.batches()), dead, bytesMax, into);
        }
        Disk.Slice slice = dead.first() < log.endOffset() ? log.read(dead.first(), 1, true, log.endOffset()) : null;
        if (slice == null) return dead.last();
        var bytes = ByteBuffer.allocate(slice.bytes());
        try {
            slice.file().read(slice.position(), bytes);
        } finally {
            slice.release();
        }
        return read(new Batch().wrap(bytes.flip()), dead, bytesMax, into);
    }

    /// Stops once the copies fill a batch of letters. A record that is too large for a letter is not copied.
    private static long read(Batch batch, StateBatch dead, int bytesMax, Map<Long, moldau.wire.batch.Record> into) {
        try (var records = Records.withinHeap()) {
            long room = bytesMax;
            for (records.over(batch); !batch.isControl() && records.nextSize() >= 0; ) {
                boolean fits = records.nextSize() <= records.pieceBytesMax();
                if (!(fits ? records.next() : records.pass()) || records.offset() > dead.last()) break;
                long size = (long) Math.max(0, records.keySize()) + Math.max(0, records.valueSize());
                if (records.offset() < dead.first() || !fits || size > bytesMax) continue;
                boolean keepsHeaders = records.headersFit() && records.size() <= bytesMax;
                into.put(records.offset(), keepsHeaders ? records.record() : records.recordWithoutHeaders());
                room -= keepsHeaders ? records.size() + (long) HEADER_HEAP_BYTES * records.headerCount() : size;
                if (room < 0) return records.offset();
            }
        } catch (TooLargeToUnpack _) {
            // The remaining letters name their records without a copy.
        }
        return Math.clamp(batch.lastOffset(), dead.first(), dead.last());
    }

    private static List<Header> headers(Parcel parcel, long offset) {
        return List.of(
                header("topic", parcel.source.name().topic()),
                header("partition", parcel.source.name().partition()),
                header("offset", offset),
                header("group", parcel.group),
                header("delivery.count", parcel.dead.deliveries()),
                header("message", cause(parcel.dead.deliveries(), parcel.terms.rules())));
    }

    /// Programs that read dead letters tell Kafka's two causes by these words. The state that is stored has no cause.
    private static String cause(int deliveries, DeliveryRules rules) {
        if (deliveries >= rules.deliveriesMax()) return "Offset delivery count exceeded the threshold.";
        if (deliveries == 0) return "The record expired before its first delivery.";
        return rules.scheduling().ttlMs() < 0 ? "Offset rejected by client."
                : "The record was rejected, or expired before its next delivery.";
    }

    private static Header header(String name, Object value) {
        return new Header(HEADER + name, ByteBuffer.wrap(value.toString().getBytes(StandardCharsets.UTF_8)));
    }

    private void again(Parcel parcel, short error) {
        if (error != Errors.NONE && troubles.isDue("waits " + parcel.topic())) {
            LOG.warn("Dead letters of share group {} wait for topic {}: {}",
                    Printable.escape(parcel.group), Printable.escape(parcel.topic()), Errors.message(error));
        }
        shard.loop().at(shard.clock().nowNanos() + PAUSE_NANOS,
                parcel.guard.task(() -> parcel.sent.accept(parcel.dead.first() - 1)));
    }

    private void drop(Parcel parcel, String why) {
        if (troubles.isDue("drops " + parcel.topic())) {
            LOG.error("Share group {} discards offsets {} to {} of {} without writing dead letters to {}: {}",
                    Printable.escape(parcel.group), parcel.dead.first(), parcel.dead.last(), parcel.source,
                    Printable.escape(parcel.topic()), why);
        }
        parcel.sent.accept(parcel.dead.last());
    }

    @Override
    public void stop() {
        isStopped = true;
    }
}
