package moldau.broker.connection;

import java.util.EnumSet;
import java.util.Set;
import moldau.base.Clock;
import moldau.base.MemoryShare;
import moldau.base.Network.Connection;
import moldau.base.Task;
import moldau.wire.message.Api;

/// One response, from the arrival of its request until its last byte is written to the socket. Every response passes
/// through this class, so quotas are charged and the throttle time is set here.
final class PendingResponse implements Responder {
    /// The APIs whose requests are postponed when memory is short. Their responses grow with the cluster, and handling
    /// them twice does no harm.
    private static final Set<Api> REPEATABLE = EnumSet.of(Api.METADATA, Api.DESCRIBE_TOPIC_PARTITIONS,
            Api.DESCRIBE_CONFIGS, Api.DESCRIBE_ACLS, Api.DESCRIBE_CLIENT_QUOTAS, Api.LIST_CONFIG_RESOURCES);

    private final Request request;
    private final ClientConnection client;
    private final ClientConnections all;
    private final Clock clock;
    private final boolean holdsOthers;
    private boolean answered;
    private Object[] pieces;
    private long chargedBytes;
    private boolean isOfReader;
    private int pooledBytes;
    private String closeWhy;
    private Task whenGone;
    private boolean isBegun;
    private long begunNanos;
    private long answeredNanos;
    private long leftNanos;

    PendingResponse(Request request, ClientConnections all, Clock clock) {
        this.request = request;
        this.client = request.client();
        this.all = all;
        this.clock = clock;
        this.holdsOthers = request.api() != Api.PRODUCE || request.bill() != null && request.bill().isOverdrawn();
    }

    /// Whether no later request may start before this is answered.
    boolean holdsOthers() {
        return holdsOthers;
    }

    boolean isAnswered() {
        return answered;
    }

    @Override
    public void send(Body body) {
        if (client.isClosed()) return;
        ResponseWriter responses = all.responses();
        // During a read, the connection already measures the time for the request quota.
        boolean isTimed = request.bill() != null && !client.isReading();
        long beganNanos = isTimed ? clock.nowNanos() : 0;
        try {
            responses.write(request, body);
        } catch (RuntimeException | Error bug) {
            all.report(request.toString(), bug);
            close("cannot serialize the response to " + request.api().apiName());
            return;
        }
        if (isTimed) request.bill().worked(clock.nowNanos() - beganNanos);
        isOfReader = request.api() == Api.FETCH || request.api() == Api.SHARE_FETCH && responses.borrows();
        if (!charge(responses.heapBytes(), responses.borrows())) {
            ResponseWriter.release(responses.take());
            lacksMemory();
            return;
        }
        pooledBytes = responses.pooledBytes();
        if (request.bill() != null) responses.throttle(settle(responses.bytes(), responses.throttleMs()));
        answer(responses.take());
    }

    /// @return whether the response may be sent
    private boolean charge(long heapBytes, boolean borrows) {
        if (heapBytes <= ResponseMemory.UNCHARGED_BYTES_MAX || request.isOfCluster()) return true;
        MemoryShare share = all.memory().share();
        boolean isSmall = heapBytes <= ResponseMemory.GRANTED_BYTES_MAX;
        if (isOfReader && isSmall && !borrows && share.readerRoomBytes() == 0) return true;
        // Fetches wait for memory before they read. Their responses must be sent, because the fetch session or the
        // delivery counts have advanced.
        if (isOfReader) share.charge(heapBytes);
        if (isOfReader || share.tryReserve(heapBytes)) chargedBytes = heapBytes;
        return isCharged() || isSmall || request.api() == Api.PRODUCE;
    }

    private void lacksMemory() {
        // A request can be postponed only while its handler runs, because only then is it still in the read buffer.
        if (REPEATABLE.contains(request.api()) && client.isReading()) {
            all.memory().whenRoom(client.postpone());
        } else {
            close("the node's memory for responses is used up by clients that read slowly, and the response to "
                    + request.api().apiName() + " does not fit");
        }
    }

    boolean isCharged() {
        return chargedBytes > 0;
    }

    int pooledBytes() {
        return pooledBytes;
    }

    private void release() {
        if (!isCharged()) return;
        if (isOfReader) all.memory().share().release(chargedBytes);
        else all.memory().share().unreserve(chargedBytes);
        chargedBytes = 0;
    }

    @Override
    public void nothing() {
        if (client.isClosed()) return;
        if (request.bill() != null) settle(0, 0);
        answer(null);
    }

    private int settle(long answerBytes, int saidMs) {
        int ms = request.bill().settle(answerBytes, saidMs);
        meters().throttle.add(ms * 1_000_000L);
        if (ms > 0) {
            client.mute(ms, request.bill()::unmuted);
            all.watcher().throttled(request, ms);
        }
        return ms;
    }

    @Override
    public void close(String why) {
        closeWhy = why;
        if (!client.isClosed()) answer(null);
    }

    @Override
    public void whenGone(Task task) {
        whenGone = task;
    }

    private void answer(Object[] frame) {
        assert client.loop().isCurrent() : "answered off the loop";
        assert !answered : "answered twice: " + request.api();
        answered = true;
        pieces = frame;
        whenGone = null;
        answeredNanos = clock.nowNanos();
        begun(answeredNanos);
        client.flush(answeredNanos);
    }

    ApiMeters meters() {
        return all.meters().of(request.api(), request.byFollower());
    }

    boolean isBegun() {
        return isBegun;
    }

    /// Marks the end of the request's local time, when its handler returns or responds. Only the first call counts.
    void begun(long nowNanos) {
        if (isBegun) return;
        isBegun = true;
        begunNanos = nowNanos;
    }

    /// Hands the response to the socket, after all earlier ones.
    ///
    /// @return whether there were bytes to send; if so, [#sent] must be called when they are written
    boolean leave(Connection connection, long nowNanos) {
        leftNanos = nowNanos;
        if (pieces == null) {
            sent(nowNanos);
            return false;
        }
        if (request.isOfCluster()) connection.servesNode();
        ResponseWriter.send(pieces, connection);
        pieces = null;
        return true;
    }

    /// Why the connection is to be closed in place of an answer; null if it is not.
    String closeWhy() {
        return closeWhy;
    }

    void sent(long sentNanos) {
        release();
        ApiMeters meters = meters();
        meters.local.add(begunNanos - request.arrivedNanos());
        meters.remote.add(answeredNanos - begunNanos);
        meters.turn.add(leftNanos - answeredNanos);
        meters.sending.add(sentNanos - leftNanos);
        meters.total.add(sentNanos - request.arrivedNanos());
    }

    /// Releases the response, because the client has disconnected.
    void drop() {
        release();
        if (pieces != null) ResponseWriter.release(pieces);
        pieces = null;
        if (whenGone != null) request.run(whenGone);
        whenGone = null;
    }
}
