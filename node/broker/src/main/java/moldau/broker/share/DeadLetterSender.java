package moldau.broker.share;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import moldau.base.Guard;
import moldau.base.Printable;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.broker.config.Configs;
import moldau.broker.config.DeadLetterTopics;
import moldau.broker.config.ShareGroupConfigs;
import moldau.broker.controller.ControllerChannel;
import moldau.broker.coordinator.Brokers;
import moldau.broker.logging.Seldom;
import moldau.broker.partition.Component;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.broker.partition.Waiter;
import moldau.log.Appended;
import moldau.log.Origin;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.TopicImage;
import moldau.state.share.StateBatch;
import moldau.wire.Errors;
import moldau.wire.batch.Validated;
import moldau.wire.batch.Validation;
import moldau.wire.conversation.BatchWrite;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;
import moldau.wire.message.ProduceResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the records that a share group has given up to its dead-letter topic (KIP-1191). On one loop.
///
/// Every failure is retried without limit, and the group's start offset waits meanwhile. So a topic that is not set up
/// for dead letters holds the queue up, and loses no record.
public final class DeadLetterSender implements Component {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterSender.class);
    private static final long PAUSE_MS = 250;
    /// The pause after a refusal that lasts until somebody changes a setting.
    private static final long REFUSED_PAUSE_MS = 2_000;
    private static final int TIMEOUT_MS = 20_000;
    private static final int CREATE_VERSION = 7;
    private static final int PRODUCE_VERSION = 12;
    private static final byte APPEND = 2;
    /// How long a controller that has refused to list the source of copies is not asked again.
    private static final long UNLISTED_PAUSE_MS = 60_000;

    private final Shard shard;
    private final Shards shards;
    private final Configs configs;
    private final Brokers brokers;
    private final ControllerChannel controller;
    private final Seldom troubles;
    /// When the controller last refused to list a source, by the dead-letter topic.
    private final Map<String, Long> refusedListingsMs = new HashMap<>();
    private boolean isStopped;

    /// @param sent gets the offset up to which the records of `dead` are finished
    private record Parcel(
            Partition source, String group, ShareGroupConfigs.Terms terms, List<StateBatch> dead, Guard guard,
            LongConsumer sent) {
        String sourceTopic() {
            return source.name().topic();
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
    void send(Partition source, String group, ShareGroupConfigs.Terms terms, List<StateBatch> dead, Guard guard,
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

    private DeadLetterTopics topics() {
        return new DeadLetterTopics(configs.layers(shard.image()), shard.image());
    }

    private void send(Parcel parcel) {
        String named = parcel.terms.letters().topic();
        String name = named.isEmpty() ? topics().ownOf(parcel.group) : named;
        // A group that reads its own dead letters would otherwise copy them for ever.
        boolean isLetterAlready = named.isEmpty() && name.equals(parcel.sourceTopic());
        String obstacle = topics().obstacle(name);
        if (!parcel.terms.rules().keepsDeadLetters() || isLetterAlready) {
            parcel.sent.accept(parcel.dead.getLast().last());
        } else if (!obstacle.isEmpty()) {
            refused(parcel, name, obstacle);
        } else if (!(shard.image().topic(name) instanceof TopicImage topic)) {
            create(parcel, name);
        } else if (isListingDue(parcel, name)) {
            listSources(parcel, name);
        } else {
            produce(parcel, topic, configs.of(name, shard.image()).rules().batchBytesMax());
        }
    }

    /// A cluster without an authorizer lists the sources too, because it may get one while it has the copies.
    private boolean isListingDue(Parcel parcel, String topic) {
        refusedListingsMs.values().removeIf(atMs -> shard.clock().nowMs() - atMs > UNLISTED_PAUSE_MS);
        return parcel.terms.letters().copying() == ShareGroupConfigs.Copying.WITHOUT_NEW_READERS
                && !refusedListingsMs.containsKey(topic)
                && !topics().unlistedSources(topic, parcel.sourceTopic()).isEmpty()
                && !topics().hasNewReaders(topic, parcel.sourceTopic());
    }

    /// Stores where the copies come from before the first is written, so that no later ACL shows them to others.
    private void listSources(Parcel parcel, String topic) {
        var change = new IncrementalAlterConfigsRequest.Config(TopicState.LETTER_SOURCES, APPEND,
                String.join(",", topics().unlistedSources(topic, parcel.sourceTopic())));
        var request = IncrementalAlterConfigsRequest.DEFAULT.withResources(
                List.of(new IncrementalAlterConfigsRequest.Resource(ConfigResource.TOPIC, topic, List.of(change))));
        controller.ask(request, request.api().versionMax(), shard.loop(), parcel.guard.callback(response -> {
            short error = response instanceof IncrementalAlterConfigsResponse it && !it.responses().isEmpty()
                    ? it.responses().getFirst().errorCode() : Errors.REQUEST_TIMED_OUT;
            if (error != Errors.NONE && !Errors.retriable(error)) refusedListingsMs.put(topic, shard.clock().nowMs());
            again(parcel, PAUSE_MS);
        }));
    }

    private void create(Parcel parcel, String name) {
        var request = CreateTopicsRequest.DEFAULT.withTopics(List.of(topics().toCreate(name, parcel.sourceTopic())))
                .withTimeoutMs(TIMEOUT_MS);
        controller.ask(request, CREATE_VERSION, shard.loop(), parcel.guard.callback(response -> {
            short error = response instanceof CreateTopicsResponse it && !it.topics().isEmpty()
                    ? it.topics().getFirst().errorCode() : Errors.REQUEST_TIMED_OUT;
            if (error == Errors.NONE || error == Errors.TOPIC_ALREADY_EXISTS) again(parcel, PAUSE_MS);
            else failed(parcel, name, error);
        }));
    }

    /// Only the leader of the topic knows how large a batch it takes: its segments may be smaller than the limit of a
    /// batch, and its own settings may differ from ours. So a batch that is too large is halved until it fits.
    private void produce(Parcel parcel, TopicImage topic, int bytesMax) {
        int index = parcel.source.name().partition() % topic.partitionCount();
        int leader = topic.partition(index).leader();
        DeadLetterBatch.Letters letters;
        try {
            letters = new DeadLetterBatch(parcel.source, parcel.group, parcel.terms.rules(), parcel.dead)
                    .write(bytesMax, copies(parcel, topic.name()));
        } catch (DiskFault | Malformed _) {
            failed(parcel, topic.name(), Errors.KAFKA_STORAGE_ERROR);
            return;
        }
        if (letters == null) {
            again(parcel, PAUSE_MS);
            return;
        }
        int bytes = letters.batch().remaining();
        int leaderEpoch = parcel.source.leaderEpoch();
        Consumer<Short> outcome = error -> shard.loop().insist(parcel.guard.task(() -> {
            // A batch larger than bytesMax holds a single letter without key and value, so it cannot shrink.
            boolean canShrink = isTooLarge(error) && bytes <= bytesMax;
            if (error == Errors.NONE) written(parcel, topic.name(), letters.last());
            else if (canShrink && isLed(parcel, leaderEpoch)) produce(parcel, topic, bytes / 2);
            else failed(parcel, topic.name(), error);
        }));
        if (brokers.isSelf(leader)) {
            Shard there = shards.of(topic.id(), index);
            ShareLoop.on(there.loop(),
                    parcel.guard.task(() -> append(there.partition(topic.id(), index), letters.batch(), outcome)));
            return;
        }
        var write = new BatchWrite(topic.name(), topic.id(), index, letters.batch());
        brokers.ask(leader, write.request(TIMEOUT_MS), response -> {
            ProduceResponse.Partition result = BatchWrite.result(response);
            outcome.accept(result == null ? Errors.NETWORK_EXCEPTION : result.errorCode());
        });
    }

    private boolean copies(Parcel parcel, String topic) {
        ShareGroupConfigs.Copying copying = parcel.terms.letters().copying();
        if (copying != ShareGroupConfigs.Copying.WITHOUT_NEW_READERS) {
            return copying == ShareGroupConfigs.Copying.ALWAYS;
        }
        boolean hasNewReaders = topics().hasNewReaders(topic, parcel.sourceTopic());
        boolean isListed = topics().unlistedSources(topic, parcel.sourceTopic()).isEmpty();
        if (!hasNewReaders && (isListed || !topics().hasAuthorizer())) return true;
        if (troubles.isDue("withholds " + topic)) {
            LOG.warn("Dead letters of share group {} only name their records, because readers of {} may lack the"
                    + " permission to read {}{}. Replay them before its retention ends, or set the group's"
                    + " errors.deadletterqueue.copy.record.enable", Printable.escape(parcel.group), topic,
                    parcel.sourceTopic(),
                    hasNewReaders ? "" : " later, and the controller refuses to store " + TopicState.LETTER_SOURCES);
        }
        return false;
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
        if (partition.mirror() != null || partition.isRestoring()) {
            outcome.accept(Errors.POLICY_VIOLATION);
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

    private void written(Parcel parcel, String topic, long last) {
        if (troubles.isDue("writes " + topic)) {
            LOG.warn("Share group {} has given up records of {} from offset {} on. Their dead letters are in {}",
                    Printable.escape(parcel.group), parcel.source, parcel.dead.getFirst().first(), topic);
        }
        parcel.sent.accept(last);
    }

    private void failed(Parcel parcel, String topic, short error) {
        warn(parcel, topic, Errors.message(error));
        again(parcel, Errors.retriable(error) ? PAUSE_MS : REFUSED_PAUSE_MS);
    }

    private void refused(Parcel parcel, String topic, String why) {
        warn(parcel, topic, why);
        again(parcel, REFUSED_PAUSE_MS);
    }

    private void warn(Parcel parcel, String topic, String why) {
        if (!troubles.isDue("waits " + topic)) return;
        LOG.warn("Dead letters of share group {} wait for topic {}: {}",
                Printable.escape(parcel.group), Printable.escape(topic), Printable.escape(why));
    }

    private void again(Parcel parcel, long pauseMs) {
        shard.loop().at(shard.clock().nanosIn(pauseMs),
                parcel.guard.task(() -> parcel.sent.accept(parcel.dead.getFirst().first() - 1)));
    }

    @Override
    public void stop() {
        isStopped = true;
    }
}
