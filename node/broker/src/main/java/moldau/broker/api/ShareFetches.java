package moldau.broker.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.broker.audit.FirstUses;
import moldau.broker.connection.ClientConnection;
import moldau.broker.connection.Request;
import moldau.broker.connection.Requester;
import moldau.broker.connection.Responder;
import moldau.broker.observer.ClientObserver;
import moldau.broker.partition.Shards;
import moldau.broker.share.ShareLoop;
import moldau.broker.share.SharePartitions;
import moldau.broker.share.ShareReading;
import moldau.broker.share.ShareSessions;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.Features;
import moldau.state.cluster.TopicImage;
import moldau.state.group.share.ShareMembers;
import moldau.state.share.Acquisition;
import moldau.state.share.SharePartition.Objection;
import moldau.state.share.SharePartitionKey;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.ShareAcknowledgeRequest;
import moldau.wire.message.ShareAcknowledgeResponse;
import moldau.wire.message.ShareFetchRequest;
import moldau.wire.message.ShareFetchResponse;

/// Handles ShareFetch and ShareAcknowledge (KIP-932). Acknowledgements are applied before anything is fetched, and the
/// response waits until they are persisted.
final class ShareFetches {
    private static final byte RECORD_LIMIT = 1;
    private static final Objection TAKEN = new Objection(Errors.NONE, null);
    private static final Objection FORBIDDEN = new Objection(Errors.TOPIC_AUTHORIZATION_FAILED, null);

    private final Shards shards;
    private final ShareLoop[] loops;
    private final ShareSessions sessions;
    private final int bytesMax;
    private final FirstUses uses;
    private final ClientObserver observer;

    /// @param bytesMax `fetch.max.bytes`
    ShareFetches(Shards shards, ShareLoop[] loops, int bytesMax, FirstUses uses, ClientObserver observer) {
        this.observer = observer;
        this.uses = uses;
        this.shards = shards;
        this.loops = loops;
        this.sessions = loops[0].sessions();
        this.bytesMax = bytesMax;
    }

    void fetch(Request request, Responder responder) {
        ShareFetchRequest body = Bodies.read(request, ShareFetchRequest::read);
        var named = new ArrayList<SharePartitionKey>();
        var acks = new ArrayList<ShareAcknowledgements>();
        for (ShareFetchRequest.Topic topic : body.topics()) {
            for (ShareFetchRequest.Partition row : topic.partitions()) {
                named.add(new SharePartitionKey(body.groupId(), topic.topicId(), row.partitionIndex()));
                if (row.acknowledgementBatches().isEmpty()) continue;
                acks.add(ShareAcknowledgements.of(named.getLast(), row.acknowledgementBatches().stream()
                        .map(it -> new ShareAcknowledgements.Range(it.firstOffset(), it.lastOffset(),
                                it.acknowledgeTypes()))
                        .toList(), request.version(), body.isRenewAck()));
            }
        }
        Objection wrong = check(request, body.groupId(), body.memberId());
        if (wrong == null) wrong = check(body, acks);
        if (wrong != null) {
            responder.send(
                    ShareFetchResponse.DEFAULT.withErrorCode(wrong.error()).withErrorMessage(wrong.why())::write);
            return;
        }
        var member = new ShareSessions.Member(body.groupId(), body.memberId());
        var forgotten = new ArrayList<SharePartitionKey>();
        for (ShareFetchRequest.ForgottenTopic topic : body.forgottenTopicsData()) {
            for (int each : topic.partitions()) forgotten.add(new SharePartitionKey(body.groupId(), topic.topicId(),
                    each));
        }
        ClientConnection connection = request.client();
        ShareSessions.Step step = sessions.fetch(member, body.shareSessionEpoch(), connection, named, forgotten);
        boolean opens = body.shareSessionEpoch() == ShareSessions.OPENS;
        long deadlineNanos = request.withinSession(request.arrivedNanos() + Math.max(0, body.maxWaitMs()) * 1_000_000L);
        if (step.error() == Errors.SHARE_SESSION_LIMIT_REACHED) {
            // The error is delayed, because the client would retry immediately.
            Loop.Timer timer = request.loop().at(deadlineNanos, () -> responder.send(ShareFetchResponse.DEFAULT
                    .withErrorCode(step.error())
                    .withErrorMessage("The broker has reached its limit of share sessions"
                            + " (group.share.max.share.sessions), or of the memory for them.")::write));
            responder.whenGone(timer::cancel);
            return;
        }
        if (opens) {
            connection.whenClosed(member, () -> release(request, member, sessions.disconnected(member, connection)));
        }
        if (step.error() != Errors.NONE) {
            responder.send(ShareFetchResponse.DEFAULT.withErrorCode(step.error())::write);
            return;
        }
        var answer = new ShareFetchAnswer(image(request), request.listener().name());
        var both = new Gather<Boolean>(request, _ -> {
            ShareFetchResponse response = answer.fetched(lockMs(request, member));
            if (hasJobs(response)) request.client().holdsJobsFor(response.acquisitionLockTimeoutMs());
            else if (body.maxRecords() > 0) request.client().gotNoJobs();
            observer.shareFetched(request, step.rotation() == null ? List.of() : step.rotation().topics(), response);
            responder.send(response::write);
        });
        var acknowledged = both.slot();
        acknowledge(request, member, acks, step, answer, () -> acknowledged.put(true));
        // The quota is checked before records are acquired, so that those it holds back stay available to other
        // members.
        int allowed = request.client().takesJobs() ? Math.min(bytesMax, request.readBytesMax()) : 0;
        if (body.maxRecords() > 0 && body.maxBytes() > 0 && allowed > 0 && step.rotation() != null) {
            var wish = new ShareReading.Wish(
                    new Acquisition.Demand(member.id(), body.maxRecords(), body.shareAcquireMode() == RECORD_LIMIT,
                            body.batchSize()),
                    Math.min(body.minBytes(), allowed), Math.min(body.maxBytes(), allowed), deadlineNanos);
            var read = both.slot();
            read(request, responder, member, wish, step, opens, answer, () -> read.put(true));
        }
        both.allAsked();
    }

    private void read(
            Request request, Responder responder, ShareSessions.Member member, ShareReading.Wish wish,
            ShareSessions.Step step, boolean tellsAll, ShareFetchAnswer answer, Task done) {
        // A member learns with its next fetch that it has lost a permission, even for a quiet partition.
        if (request.readable() != null) {
            for (Uuid each : step.rotation().topics()) if (denial(request, each) != null) step.rotation().markAllDue();
        }
        Predicate<SharePartitionKey> mayRead = key -> admit(request, key, answer);
        var reading = new ShareReading(wish, step, mayRead, request, shards, index -> loops[index], rows -> {
            answer.asOf(image(request));
            sessions.hadTurn(member, ShareReading.hadTheirTurns(rows));
            for (ShareReading.Row row : rows) {
                if (row.objection() != null) answer.refused(row.key(), row.objection());
                else if (!row.acquired().isEmpty() || tellsAll && row.wasRead()) answer.delivered(row);
            }
            done.run();
        });
        answer.readBy(reading);
        responder.whenGone(reading::abandon);
        reading.start();
    }

    /// @return false if the client may not read the partition, which the response then says
    private boolean admit(Request request, SharePartitionKey key, ShareFetchAnswer answer) {
        Objection denial = denial(request, key.topicId());
        if (denial != null) {
            answer.refused(key, denial);
        } else if (uses.isOn() && image(request).topic(key.topicId()) instanceof TopicImage topic) {
            uses.reads(request, topic.name(), image(request));
        }
        return denial == null;
    }

    void acknowledge(Request request, Responder responder) {
        ShareAcknowledgeRequest body = Bodies.read(request, ShareAcknowledgeRequest::read);
        var member = new ShareSessions.Member(body.groupId(), body.memberId());
        Objection wrong = check(request, body.groupId(), body.memberId());
        ShareSessions.Step step = wrong == null ? sessions.acknowledge(member, body.shareSessionEpoch()) : null;
        if (wrong == null && step.error() != Errors.NONE) wrong = new Objection(step.error(), null);
        if (wrong != null) {
            responder.send(
                    ShareAcknowledgeResponse.DEFAULT.withErrorCode(wrong.error()).withErrorMessage(wrong.why())::write);
            return;
        }
        var acks = new ArrayList<ShareAcknowledgements>();
        for (ShareAcknowledgeRequest.Topic topic : body.topics()) {
            for (ShareAcknowledgeRequest.Partition row : topic.partitions()) {
                var key = new SharePartitionKey(body.groupId(), topic.topicId(), row.partitionIndex());
                acks.add(ShareAcknowledgements.of(key, row.acknowledgementBatches().stream()
                        .map(it -> new ShareAcknowledgements.Range(it.firstOffset(), it.lastOffset(),
                                it.acknowledgeTypes()))
                        .toList(), request.version(), body.isRenewAck()));
            }
        }
        var answer = new ShareFetchAnswer(image(request), request.listener().name());
        acknowledge(request, member, acks, step, answer,
                () -> responder.send(answer.acknowledged(lockMs(request, member))::write));
    }

    private void acknowledge(
            Request request, ShareSessions.Member member, List<ShareAcknowledgements> acks, ShareSessions.Step step,
            ShareFetchAnswer answer, Task done) {
        var gather = new Gather<Objection>(request, outcomes -> {
            answer.asOf(image(request));
            for (int i = 0; i < acks.size(); i++) answer.acknowledged(acks.get(i).key(), outcomes.get(i));
            release(request, member, step.released());
            done.run();
        });
        if (!acks.isEmpty()) request.client().acknowledgesJobs();
        if (!step.released().isEmpty()) request.client().whenClosed(member, null);
        for (ShareAcknowledgements each : acks) {
            var slot = gather.slot();
            Objection denial = denial(request, each.key().topicId());
            if (denial != null) slot.put(denial);
            else if (each.objection() != null) slot.put(each.objection());
            else at(request, each.key(), partitions -> partitions.acknowledge(
                    each.key(), member.id(), each.said(),
                            objection -> slot.put(objection == null ? TAKEN : objection)));
        }
        gather.allAsked();
    }

    private static boolean hasJobs(ShareFetchResponse response) {
        return response.responses().stream().flatMap(topic -> topic.partitions().stream())
                .anyMatch(each -> !each.acquiredRecords().isEmpty());
    }

    private void release(Request request, ShareSessions.Member member, Set<SharePartitionKey> keys) {
        for (SharePartitionKey key : keys) at(request, key, partitions -> partitions.release(key, member.id()));
    }

    private void at(Request request, SharePartitionKey key, Consumer<SharePartitions> task) {
        Loop loop = shards.of(key.topicId(), key.partition()).loop();
        Requester.on(loop, request).back(() -> task.accept(loops[loop.index()].partitions()));
    }

    private Objection check(Request request, String group, String member) {
        if (image(request).feature(Features.SHARE) == 0) return new Objection(Errors.UNSUPPORTED_VERSION,
                ShareGroupApis.OFF);
        return group == null || group.isEmpty() || !ShareMembers.isMemberId(member)
                ? new Objection(Errors.INVALID_REQUEST,
                        "The request needs a group id, and a member id of 1 to 36 characters.")
                : null;
    }

    private static Objection check(ShareFetchRequest body, List<ShareAcknowledgements> acks) {
        boolean fetches = body.maxBytes() != 0 || body.minBytes() != 0 || body.maxRecords() != 0
                || body.maxWaitMs() != 0;
        if (body.isRenewAck() && fetches) {
            return new Objection(Errors.INVALID_REQUEST,
                    "A request that renews locks cannot fetch records: its fetch limits must be 0.");
        }
        return body.shareSessionEpoch() == ShareSessions.OPENS && !acks.isEmpty()
                ? new Objection(Errors.INVALID_REQUEST,
                        "A request that opens a share session cannot contain acknowledgements.")
                : null;
    }

    /// Null if the client may read the topic. A topic that this loop does not know is refused here, because the
    /// partition's loop may know it already or still, and would serve it without a check.
    private Objection denial(Request request, Uuid topicId) {
        if (request.readable() == null) return null;
        TopicImage topic = image(request).topic(topicId);
        if (topic == null) return new Objection(Errors.UNKNOWN_TOPIC_ID, null);
        return request.readable().mayRead(image(request), topic.name()) ? null : FORBIDDEN;
    }

    private int lockMs(Request request, ShareSessions.Member member) {
        return loops[request.loop().index()].partitions().lockMs(member.group());
    }

    private ClusterImage image(Request request) {
        return shards.on(request.loop()).image();
    }
}
