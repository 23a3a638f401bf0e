package moldau.broker.share;

import java.util.function.Consumer;
import java.util.function.IntFunction;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.broker.connection.Requester;
import moldau.broker.coordinator.Brokers;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.coordinator.ShareCoordinators;
import moldau.broker.logging.Seldom;
import moldau.broker.partition.Component;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.state.cluster.TopicImage;
import moldau.state.share.ShareStateRequest;
import moldau.state.share.ShareStateResult;
import moldau.wire.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends requests from one event loop to any share coordinator, on this broker or another. The callbacks run on that
/// loop, and never synchronously.
public final class ShareStates implements Component {
    private static final Logger LOG = LoggerFactory.getLogger(ShareStates.class);
    /// The time limit for retries. It is below the 30 seconds for which clients wait for a response.
    private static final long RETRY_TIMEOUT_MS = 20_000;
    private static final long PAUSE_MS_MIN = 20;
    private static final long PAUSE_MS_MAX = 1_000;

    private final Shard shard;
    private final Shards shards;
    private final IntFunction<ShareCoordinators> coordinators;
    private final Brokers brokers;
    private final Task createTopic;
    private final Seldom troubles;
    private boolean isStopped;

    /// @param coordinators returns those of the event loop with that index
    /// @param createTopic requests the creation of `__share_group_state`
    public ShareStates(
            Shard shard, Shards shards, IntFunction<ShareCoordinators> coordinators, Brokers brokers,
                    Task createTopic) {
        this.shard = shard;
        this.shards = shards;
        this.coordinators = coordinators;
        this.brokers = brokers;
        this.createTopic = createTopic;
        this.troubles = new Seldom(shard.clock());
    }

    /// Sends a request, and retries it after retriable errors until the time limit.
    public void ask(ShareStateRequest question, Requester requester, Consumer<ShareStateResult> answer) {
        sendWithRetries(question, requester, answer, shard.clock().nowMs() + RETRY_TIMEOUT_MS, PAUSE_MS_MIN);
    }

    private void sendWithRetries(
            ShareStateRequest question, Requester requester, Consumer<ShareStateResult> answer, long untilMs,
            long pauseMs) {
        sendOnce(question, requester, it -> {
            if (isStopped) return;
            boolean mayPass = isUnavailable(it.error()) || it.error() == Errors.UNKNOWN_TOPIC_OR_PARTITION
                    && shard.image().topic(question.key().topicId()) != null;
            if (!mayPass || shard.clock().nowMs() + pauseMs >= untilMs) {
                if (mayPass) warnUnavailable(it);
                answer.accept(it);
                return;
            }
            shard.loop().at(shard.clock().nanosIn(pauseMs), requester.task(() -> {
                if (!isStopped) {
                    sendWithRetries(question, requester, answer, untilMs, Math.min(PAUSE_MS_MAX, 2 * pauseMs));
                }
            }));
        });
    }

    private void warnUnavailable(ShareStateResult last) {
        if (!troubles.isDue("unavailable")) return;
        LOG.warn("Share groups wait for {}: {}", CoordinatorTopics.SHARES,
                shard.image().topic(CoordinatorTopics.SHARES) != null ? Errors.message(last.error())
                        : "it cannot be created with fewer brokers than"
                                + " share.coordinator.state.topic.replication.factor");
    }

    /// Whether an error means that the coordinator is unavailable, is loading, or has moved.
    public static boolean isUnavailable(short error) {
        return error == Errors.COORDINATOR_LOAD_IN_PROGRESS || error == Errors.COORDINATOR_NOT_AVAILABLE
                || error == Errors.NOT_COORDINATOR;
    }

    private void sendOnce(ShareStateRequest question, Requester requester, Consumer<ShareStateResult> answer) {
        TopicImage topic = shard.image().topic(CoordinatorTopics.SHARES);
        if (topic == null) createTopic.run();
        int leader = topic == null ? -1 : topic.partition(partitionOf(question, topic)).leader();
        if (leader < 0 || brokers.isSelf(leader)) {
            askHere(question, requester, answer);
            return;
        }
        brokers.ask(leader, ShareStateMessages.request(question), requester.callback(response -> {
            ShareStateResult it = ShareStateMessages.answer(response);
            shard.loop().insist(requester.task(() -> answer.accept(it)));
        }));
    }

    /// Asks once, and only if the coordinator is in this broker.
    public void askHere(ShareStateRequest question, Requester requester, Consumer<ShareStateResult> answer) {
        Consumer<ShareStateResult> back = it -> shard.loop().insist(requester.task(() -> answer.accept(it)));
        TopicImage topic = shard.image().topic(CoordinatorTopics.SHARES);
        if (topic == null) {
            back.accept(ShareStateResult.refusal(Errors.COORDINATOR_NOT_AVAILABLE, null));
            return;
        }
        int partition = partitionOf(question, topic);
        Loop there = shards.of(topic.id(), partition).loop();
        ShareLoop.on(there, requester.task(() -> coordinators.apply(there.index()).ask(partition, question, back)));
    }

    private static int partitionOf(ShareStateRequest question, TopicImage topic) {
        return CoordinatorTopics.partitionOf(question.key().coordinatorKey(), topic.partitionCount());
    }

    @Override
    public void stop() {
        isStopped = true;
    }
}
