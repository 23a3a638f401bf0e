package moldau.broker.copy;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.broker.metadata.MetadataLog;
import moldau.broker.quorum.VoteMessages;
import moldau.broker.remote.Peers;
import moldau.replication.raft.Answer;
import moldau.replication.raft.ReplicaKey;
import moldau.replication.raft.Request;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.conversation.Addressee;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.DescribeQuorumRequest;
import moldau.wire.message.DescribeQuorumResponse;
import moldau.wire.message.DescribeQuorumResponse.ReplicaState;
import moldau.wire.message.Response;
import moldau.wire.message.VoteResponse;

/// Asks the controllers once when this node's replica of the metadata log has last fetched. Every running node fetches
/// twice a second, so this also finds an original that the copy cannot reach. If that original is the leader, nobody
/// can describe the quorum, so the other voters are also asked whom they follow.
final class QuorumInquiry {
    private static final DescribeQuorumRequest REQUEST = DescribeQuorumRequest.DEFAULT.withTopics(List.of(
            new DescribeQuorumRequest.Topic(MetadataLog.PARTITION.topic(),
                    List.of(new DescribeQuorumRequest.Partition(0)))));

    private final ReplicaKey self;
    private final String clusterId;
    private final Consumer<Report> then;
    private int missing;
    private boolean hasVoter;
    private int electing;
    /// Null until a voter has said that it follows a leader.
    private Report.Led led;
    private boolean isOver;

    sealed interface Report {
        /// @param hasVoter whether one of the other voters has answered
        /// @param electing how many of them take part in the quorum
        record NoLeader(boolean hasVoter, int electing) implements Report {}

        /// A voter is in touch with a leader, which has not answered itself.
        ///
        /// @param bySelf whether that leader has this node's id
        /// @param at its address, or null if the voter has not told it
        record Led(boolean bySelf, Endpoint at) implements Report {}

        /// The leader has not heard from the replica since it was elected.
        record Unheard() implements Report {}

        /// @param atMs by the leader's clock
        /// @param endOffset of the replica's log, as it has told the leader
        record Fetched(long atMs, long agoMs, long endOffset) implements Report {}
    }

    QuorumInquiry(ReplicaKey self, String clusterId, Consumer<Report> then) {
        this.self = self;
        this.clusterId = clusterId;
        this.then = then;
    }

    /// @param controllers the id of the voter at each address, or [Addressee#ANY_NODE] for a bootstrap server
    void ask(Peers peers, Map<Endpoint, Integer> controllers) {
        missing = controllers.size();
        if (missing == 0) end(new Report.NoLeader(false, 0));
        controllers.forEach((at, id) -> peers.to(id, at).ask(REQUEST, new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                var described = (DescribeQuorumResponse) response;
                if (ofLeader(described) instanceof Report report) end(report);
                else if (id == Addressee.ANY_NODE) noLeader(false);
                else if (described.errorCode() == Errors.CLUSTER_AUTHORIZATION_FAILED) noLeader(true);
                else askWhomItFollows(peers.to(id, at), id, 0);
            }

            @Override
            public void unanswered(Silence why) {
                // A controller that waits for its own check does not know the cluster's SCRAM users yet.
                noLeader(id != Addressee.ANY_NODE && !why.cause().isOutage());
            }
        }));
    }

    /// A voter goes on naming a leader that is gone, also after its own restart. But it refuses a pre-vote for the
    /// longest log only while that leader answers its fetches.
    ///
    /// @param epoch the voter's, which its first refusal tells
    private void askWhomItFollows(Link link, int voter, int epoch) {
        if (isOver) return;
        var inquiry = Request.Vote.inquiry(self, new ReplicaKey(voter, Uuid.ZERO), epoch);
        link.ask(VoteMessages.request(inquiry, clusterId), new Link.Reply() {
            @Override
            public void answered(Response response, int version) {
                Answer.Vote answer = VoteMessages.answer((VoteResponse) response);
                boolean namesLeader = answer != null && answer.leaderId() >= 0;
                if (namesLeader && answer.epoch() > epoch) {
                    askWhomItFollows(link, voter, answer.epoch());
                    return;
                }
                if (namesLeader && answer.outcome() == Answer.Outcome.OK && !answer.granted()) {
                    led = new Report.Led(answer.leaderId() == self.id(), ((VoteResponse) response).nodeEndpoints()
                            .stream().map(each -> new Endpoint(each.host(), each.port())).findFirst().orElse(null));
                }
                // A voter that waits for its own check answers with the epoch of the question.
                if (answer != null && answer.epoch() > 0) electing++;
                noLeader(true);
            }

            @Override
            public void unanswered(Silence why) {
                noLeader(true);
            }
        });
    }

    private void noLeader(boolean isVoter) {
        hasVoter |= isVoter;
        if (--missing == 0) end(led != null ? led : new Report.NoLeader(hasVoter, electing));
    }

    private void end(Report report) {
        if (isOver) return;
        isOver = true;
        then.accept(report);
    }

    /// Returns null unless the response is that of the leader.
    private Report ofLeader(DescribeQuorumResponse response) {
        var quorum = response.topics().stream().flatMap(each -> each.partitions().stream()).findFirst().orElse(null);
        if (response.errorCode() != Errors.NONE || quorum == null || quorum.errorCode() != Errors.NONE) return null;
        List<ReplicaState> all = Stream.concat(quorum.currentVoters().stream(), quorum.observers().stream()).toList();
        // The leader gives its own clock as the time of its last fetch.
        long nowMs = all.stream().mapToLong(ReplicaState::lastFetchTimestamp).max().orElse(-1);
        return all.stream()
                .filter(each -> each.lastFetchTimestamp() >= 0
                        && new ReplicaKey(each.replicaId(), each.replicaDirectoryId()).matches(self))
                .max(Comparator.comparingLong(ReplicaState::lastFetchTimestamp))
                .<Report>map(it -> new Report.Fetched(
                        it.lastFetchTimestamp(), nowMs - it.lastFetchTimestamp(), it.logEndOffset()))
                .orElseGet(Report.Unheard::new);
    }
}
