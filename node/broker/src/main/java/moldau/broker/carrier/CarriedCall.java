package moldau.broker.carrier;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Map;
import moldau.base.Buffers;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.wire.Errors;
import moldau.wire.conversation.Link;
import moldau.wire.conversation.Silence;
import moldau.wire.message.Api;
import moldau.wire.message.ApiVersionsResponse;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// A request that a [Carrier] sends for a line. Its methods take the outcome from the carrier's loop to the line's.
final class CarriedCall {
    static final Silence CLOSED = new Silence(Silence.Cause.UNREACHABLE, "closed");

    final PeerLine line;
    final Carrier.Place place;
    final PeerLine.Target to;
    final Request request;
    final Link.Reply reply;
    /// Whether it is a fetch that travels together with those of other lines.
    final boolean isMerged;
    /// Set by [PeerLine#recall].
    volatile boolean isRecalled;
    /// Runs out when the outcome is late. On the line's loop.
    Loop.Timer timer;
    /// What the node speaks, as of the outcome; null if that is not known.
    Map<Api, ApiVersionsResponse.ApiVersion> versions;

    CarriedCall(PeerLine line, Carrier.Place place, PeerLine.Target to, Request request, Link.Reply reply,
            boolean isMerged) {
        this.line = line;
        this.place = place;
        this.to = to;
        this.request = request;
        this.reply = reply;
        this.isMerged = isMerged;
    }

    /// Must be called while `from` is handing out the response. Its records stay in the buffer that they were read
    /// into, until the line's loop has handled them.
    void answer(Response response, int version, Link from) {
        versions = from.versions();
        boolean hasRows = response instanceof FetchResponse fetched && !fetched.responses().isEmpty();
        Buffers.Lease lease = hasRows ? from.shareAnswer() : null;
        Response kept = hasRows && lease == null ? copy((FetchResponse) response) : response;
        deliver(() -> reply.answered(kept, version), lease);
    }

    /// @param from null if the request has not reached a connection
    void fail(Silence why, Link from) {
        if (from != null) versions = from.versions();
        deliver(() -> reply.unanswered(why), null);
    }

    /// Has the fetcher name all its partitions again.
    void refuseSession() {
        var refusal = FetchResponse.DEFAULT.withErrorCode(Errors.FETCH_SESSION_ID_NOT_FOUND);
        deliver(() -> reply.answered(refusal, Api.FETCH.versionMax()), null);
    }

    private void deliver(Task tell, Buffers.Lease lease) {
        Loop home = line.route().way().loop();
        Task arrive = () -> {
            line.ended(this, tell);
            if (lease != null) lease.release();
        };
        // A loop wakes the others at the end of its turn, so the carrier writes its own records in the next.
        if (home.isCurrent()) home.atTurnEnd(() -> home.insist(arrive));
        else home.insist(arrive);
    }

    /// A small response lies in the loop's read buffer, which the next read overwrites.
    private static FetchResponse copy(FetchResponse response) {
        var topics = new ArrayList<FetchResponse.Topic>(response.responses().size());
        for (FetchResponse.Topic topic : response.responses()) {
            var rows = new ArrayList<FetchResponse.Partition>(topic.partitions().size());
            for (FetchResponse.Partition row : topic.partitions()) {
                ByteBuffer records = row.records();
                rows.add(records == null || !records.hasRemaining() ? row
                        : row.withRecords(ByteBuffer.allocate(records.remaining()).put(records.duplicate()).flip()));
            }
            topics.add(topic.withPartitions(rows));
        }
        return response.withResponses(topics);
    }
}
