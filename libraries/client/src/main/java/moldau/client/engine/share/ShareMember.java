package moldau.client.engine.share;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.client.Refused;
import moldau.client.config.ConsumerSettings;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.group.CoordinatorFinder;
import moldau.client.net.ClientEvent;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.ShareGroupHeartbeatRequest;
import moldau.wire.message.ShareGroupHeartbeatResponse;
import moldau.wire.message.ShareGroupHeartbeatResponse.TopicPartitions;

/// A member of a share group. Its heartbeats carry the subscription and return the assignment. No partitions have to be
/// revoked, so the program is not involved.
///
/// The program's thread calls it, and the work runs on the event loop, so heartbeats continue between polls.
final class ShareMember {
    private static final int JOINS = 0;
    private static final int LEAVES = -1;

    private final ConsumerContext context;
    private final Links links;
    private final CoordinatorFinder coordinator;
    private final String id;
    private volatile List<TopicPartitions> assignment = List.of();
    private volatile long polledMs;
    /// Whether heartbeats are sent; it takes a poll to begin again.
    private volatile boolean isActive;
    private volatile long beats;

    // Only the event loop uses these fields.
    private List<String> topics = List.of();
    private int epoch = JOINS;
    /// Counts how often the member has left, so that responses from an earlier membership are ignored.
    private int life;
    private boolean isBeating;
    private boolean hasOtherTopics;
    private long notBeforeMs = Long.MIN_VALUE;
    private Loop.Timer timer;

    ShareMember(ConsumerContext context) {
        this.context = context;
        this.links = context.links();
        this.coordinator = new CoordinatorFinder(context);
        this.id = Uuid.random(links.random().bits(), links.random().bits()).toString();
    }

    String id() {
        return id;
    }

    List<TopicPartitions> assignment() {
        return assignment;
    }

    /// How many heartbeats were answered.
    long beats() {
        return beats;
    }

    void subscribe(List<String> wanted) {
        links.inOrder(() -> {
            topics = wanted;
            hasOtherTopics = true;
            if (isActive && !isBeating) beatIn(0);
        });
    }

    /// Records a poll, and joins the group if the consumer is not a member.
    void polled() {
        polledMs = links.nowMs();
        if (isActive) return;
        links.loop().insist(() -> {
            if (isActive || topics.isEmpty() || links.nowMs() < notBeforeMs) return;
            isActive = true;
            beatIn(0);
        });
    }

    /// Leaves the group. The future also completes if the coordinator is unreachable, in which case the session expires
    /// later.
    CompletableFuture<Void> leave() {
        var left = new CompletableFuture<Void>();
        assignment = List.of();
        links.inOrder(() -> {
            topics = List.of();
            stop().whenComplete((_, _) -> left.complete(null));
        });
        return left;
    }

    private CompletableFuture<?> stop() {
        Endpoint at = coordinator.known();
        boolean mayBeIn = at != null && (epoch > JOINS || isBeating);
        life++;
        isActive = false;
        isBeating = false;
        epoch = JOINS;
        assignment = List.of();
        if (timer != null) timer.cancel();
        return mayBeIn ? coordinator.ask(at, request(LEAVES, null)) : CompletableFuture.completedFuture(null);
    }

    private void beatIn(long ms) {
        if (timer != null) timer.cancel();
        timer = links.loop().at(links.nanosIn(ms), this::beat);
    }

    private void beat() {
        if (links.nowMs() - polledMs > context.settings().get(ConsumerSettings.MAX_POLL_INTERVAL_MS)) {
            context.log().tell(ClientEvent.MEMBERSHIP_LOST,
                    "The consumer leaves share group " + context.groupId() + ", because it was not polled in time");
            stop();
            return;
        }
        isBeating = true;
        int during = life;
        Endpoint at = coordinator.known();
        if (at == null) {
            coordinator.find().whenComplete((_, failure) -> links.loop().insist(() -> {
                if (during != life) return;
                isBeating = false;
                if (failure == null) beatIn(0);
                else failed(failure);
            }));
            return;
        }
        var request = request(epoch, epoch == JOINS || hasOtherTopics ? topics : null);
        hasOtherTopics = false;
        coordinator.ask(at, request).whenComplete((answer, failure) -> links.loop().insist(() -> {
            if (during == life) handleResponse(at, (ShareGroupHeartbeatResponse) answer, failure);
        }));
    }

    private ShareGroupHeartbeatRequest request(int memberEpoch, List<String> names) {
        String rack = context.settings().get(ConsumerSettings.CLIENT_RACK);
        return new ShareGroupHeartbeatRequest(
                context.groupId(), id, memberEpoch, names == null || rack.isEmpty() ? null : rack, names);
    }

    private void handleResponse(Endpoint at, ShareGroupHeartbeatResponse answer, Throwable failure) {
        isBeating = false;
        short error = failure == null ? answer.errorCode() : Errors.NOT_COORDINATOR;
        if (error == Errors.NONE) {
            beats++;
            epoch = answer.memberEpoch();
            if (answer.assignment() != null) {
                assignment = answer.assignment().topicPartitions();
                context.log().tell(ClientEvent.MEMBERSHIP_CHANGED, "Share group " + context.groupId() + " has assigned "
                        + assignment.stream().mapToInt(each -> each.partitions().size()).sum() + " partitions of "
                        + topics + " to " + id);
                context.inbox().nudge();
            }
            beatIn(hasOtherTopics ? 0 : answer.heartbeatIntervalMs());
            return;
        }
        // Sending the subscription again makes the coordinator send the assignment again.
        hasOtherTopics = true;
        if (CoordinatorFinder.hasMoved(error)) coordinator.forget(at);
        boolean isOut = error == Errors.UNKNOWN_MEMBER_ID || error == Errors.FENCED_MEMBER_EPOCH
                || error == Errors.GROUP_ID_NOT_FOUND && epoch > JOINS;
        if (isOut) {
            epoch = JOINS;
            assignment = List.of();
            beatIn(context.backoffMs());
        } else {
            failed(failure != null ? failure : new Refused(error, "group " + context.groupId(), answer.errorMessage()));
        }
    }

    private void failed(Throwable why) {
        if (CoordinatorFinder.passes(why)) {
            beatIn(context.backoffMs());
            return;
        }
        stop();
        notBeforeMs = links.nowMs() + context.backoffMs();
        context.inbox().addForPoll(() -> {
            throw CoordinatorFinder.unchecked(why);
        });
    }
}
