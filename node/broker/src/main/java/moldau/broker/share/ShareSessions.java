package moldau.broker.share;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.base.MemoryShare;
import moldau.base.Random;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.state.share.SharePartitionKey;
import moldau.wire.Errors;

/// Which partitions each member fetches from this broker, so that its requests name only what changes. A session
/// ends with the connection that opened it.
///
/// There is one table for all loops, behind a lock: a member may come back by a connection on any of them, and the
/// limit is the broker's.
public final class ShareSessions {
    private static final Metric SESSIONS = Metric.gauge("kafka.server", "ShareSessionCache", "ShareSessionsCount",
            "Share sessions on this broker");
    private static final Metric PARTITIONS = Metric.gauge("kafka.server", "ShareSessionCache", "SharePartitionsCount",
            "Partitions in the share sessions on this broker");

    /// The epoch of a request that opens a session, and of one that closes it.
    public static final int OPENS = 0;
    public static final int CLOSES = -1;

    /// The limit of partitions in a session, so that a client cannot grow one forever. It is more than a broker leads.
    private static final int PARTITIONS_MAX = 100_000;

    /// What a partition takes of the heap, in its session and in a fetch that waits.
    private static final int PARTITION_BYTES = 192;

    private final int sessionsMax;
    private final MemoryShare memory;
    private final Random random;
    private final Map<Member, Session> sessions = new HashMap<>();

    public record Member(String group, String id) {}

    private static final class Session {
        final Object connection;
        final ShareRotation fetched = new ShareRotation();
        /// All partitions that the session has ever had, because the member may still hold records of forgotten ones.
        final Set<SharePartitionKey> touched = new LinkedHashSet<>();
        int nextEpoch = 1;

        Session(Object connection) {
            this.connection = connection;
        }
    }

    /// The result of applying a request to its session.
    ///
    /// @param fetched the partitions to read, in an order that rotates
    /// @param added those that are new to the session
    /// @param released the partitions whose records the member must release, because the session has ended
    /// @param rotation all partitions of the session, also the quiet ones; null if the request is to read nothing
    public record Step(
            short error, List<SharePartitionKey> fetched, Set<SharePartitionKey> added,
            Set<SharePartitionKey> released, ShareRotation rotation) {
        static Step of(short error) {
            return new Step(error, List.of(), Set.of(), Set.of(), null);
        }
    }

    /// @param sessionsMax `group.share.max.share.sessions`
    /// @param random picks the partition that a new session begins with
    public ShareSessions(int sessionsMax, Random random, MemoryShare memory) {
        this.memory = memory;
        this.random = random;
        this.sessionsMax = sessionsMax;
    }

    /// @param named partitions that the member wants from now on
    /// @param forgotten those that it wants no more
    public synchronized Step fetch(
            Member member, int epoch, Object connection,
            Collection<SharePartitionKey> named, Collection<SharePartitionKey> forgotten) {
        if (epoch == OPENS) {
            Session before = sessions.get(member);
            if (before == null && sessions.size() >= sessionsMax) return Step.of(Errors.SHARE_SESSION_LIMIT_REACHED);
            short error = charge(before == null ? Set.of() : before.touched, named);
            if (error != Errors.NONE) return Step.of(error);
            var fresh = new Session(connection);
            if (before != null) {
                fresh.touched.addAll(before.touched);
                before.fetched.close();
            }
            sessions.put(member, fresh);
        } else {
            Step step = acknowledge(member, epoch);
            if (step.error() != Errors.NONE || epoch == CLOSES) return step;
            short error = charge(sessions.get(member).touched, named);
            if (error != Errors.NONE) return Step.of(error);
        }
        Session session = sessions.get(member);
        var added = new HashSet<SharePartitionKey>();
        for (SharePartitionKey each : named) {
            session.touched.add(each);
            if (session.fetched.add(each)) added.add(each);
        }
        forgotten.forEach(session.fetched::remove);
        List<SharePartitionKey> fetched = session.fetched.due();
        if (epoch == OPENS && !fetched.isEmpty()) {
            // A worker that lives for one fetch must not always begin with the same partition.
            Collections.rotate(fetched, random.below(fetched.size()));
            session.fetched.moveToBack(fetched);
        }
        return new Step(Errors.NONE, fetched, added, Set.of(), session.fetched);
    }

    /// Charges all partitions that are new to a session, or none.
    private short charge(Set<SharePartitionKey> touched, Collection<SharePartitionKey> named) {
        long count = named.stream().filter(each -> !touched.contains(each)).distinct().count();
        if (count == 0) return Errors.NONE;
        if (touched.size() + count > PARTITIONS_MAX) return Errors.INVALID_REQUEST;
        if (count * PARTITION_BYTES > memory.roomBytes()) return Errors.SHARE_SESSION_LIMIT_REACHED;
        memory.charge(count * PARTITION_BYTES);
        return Errors.NONE;
    }

    /// Moves partitions to the end of the session's fetch order. A request that only acknowledges or renews does not
    /// call this.
    ///
    /// @param served see [ShareReading#hadTheirTurns]
    public synchronized void hadTurn(Member member, Collection<SharePartitionKey> served) {
        Session session = sessions.get(member);
        if (session != null) session.fetched.moveToBack(served);
    }

    public synchronized Step acknowledge(Member member, int epoch) {
        if (epoch == OPENS) return Step.of(Errors.INVALID_SHARE_SESSION_EPOCH);
        Session session = sessions.get(member);
        if (session == null) return Step.of(Errors.SHARE_SESSION_NOT_FOUND);
        if (epoch == CLOSES) return new Step(Errors.NONE, List.of(), Set.of(), end(member), null);
        if (epoch != session.nextEpoch) return Step.of(Errors.INVALID_SHARE_SESSION_EPOCH);
        session.nextEpoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        return Step.of(Errors.NONE);
    }

    /// Ends the member's session if it still belongs to this connection.
    ///
    /// @return the partitions whose records the member must release
    public synchronized Set<SharePartitionKey> disconnected(Member member, Object connection) {
        Session session = sessions.get(member);
        return session == null || session.connection != connection ? Set.of() : end(member);
    }

    /// @return where the member may hold records
    private Set<SharePartitionKey> end(Member member) {
        sessions.get(member).fetched.close();
        Set<SharePartitionKey> touched = sessions.remove(member).touched;
        memory.release((long) touched.size() * PARTITION_BYTES);
        return touched;
    }

    public synchronized void tell(Readings to) {
        to.value(SESSIONS, sessions.size());
        to.value(PARTITIONS, sessions.values().stream().mapToLong(each -> each.fetched.size()).sum());
    }
}
