package moldau.broker.fetch;

import java.util.List;
import moldau.broker.connection.Presence;
import moldau.broker.connection.Principal;
import moldau.wire.Uuid;

/// What one client fetches, kept between its requests (KIP-227): it then sends and is sent only what
/// changed.
final class FetchSession {
    /// @param topic the name, or null if the session goes by ids
    record Key(String topic, Uuid topicId, int partition) {}

    /// @param nothing answers it with no news
    record Waiting(Reading reading, Runnable nothing) {
        /// Its client came back by another connection: who still waits here hears that there is
        /// nothing, and what was found goes to the other.
        void giveWay() {
            reading.giveWay();
            nothing.run();
        }
    }

    /// All that a read depends on besides its partition. What is quiet for one caller need not be for another.
    ///
    /// @param rackHash stands for the consumer's rack, whose name can be long and is not charged to the session
    record Caller(
            Presence connection, Principal principal, int version, int replica, long brokerEpoch,
            boolean committedOnly, int rackHash) {}

    final int id;
    final boolean byId;
    final boolean privileged;
    final long createdMs;
    final SessionPartitions partitions = new SessionPartitions();
    final RefillWait refillWait = new RefillWait();
    int epoch = 1;
    long lastUsedMs;
    /// Of the connection that used it last.
    Presence client = new Presence();
    /// What it is charged to the node's memory for sessions.
    long chargedBytes;
    /// The request of this session that is not answered yet; null if there is none.
    Waiting waiting;
    /// The end of the metadata by which the consumer was last found to be allowed all topics; -1 before.
    long authorizedAt = -1;
    /// Of the latest request; null when the watches are to end with that request.
    private Caller caller;

    /// @param byId topics are named by id, as versions 13 and above do
    /// @param privileged a follower's
    FetchSession(int id, boolean byId, boolean privileged, long nowMs) {
        this.id = id;
        this.byId = byId;
        this.privileged = privileged;
        this.createdMs = nowMs;
        this.lastUsedMs = nowMs;
    }

    /// A new request takes over from the one that waits. Unless the same caller was sent the last response, the new
    /// request reads every partition.
    void begin(Caller next) {
        Waiting before = waiting;
        waiting = null;
        if (before != null) before.giveWay();
        if (before != null || !next.equals(caller)) partitions.unwatch();
        caller = next;
        client = next.connection();
    }

    /// The waiting request is about to get its response.
    void answered(List<Asked> read) {
        waiting = null;
        partitions.answered(read);
        if (caller == null) partitions.unwatch();
    }

    /// The session has ended, or moves to another event loop. A request that still waits needs the watches to its end.
    void leftLoop() {
        caller = null;
        if (waiting == null) partitions.unwatch();
    }

    /// The connection of the waiting request has closed. The session stays until its slot is needed, so it must not
    /// keep that request and its connection in memory. It keeps them only while another loop still reads, because the
    /// next request has to take over from that reading.
    void abandon(Reading reading) {
        reading.abandon(() -> {
            waiting = null;
            partitions.unwatch();
        });
    }

    /// The epoch the request after `epoch` carries: 0 means a new session, so it is passed over.
    static int next(int epoch) {
        return epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    }
}
