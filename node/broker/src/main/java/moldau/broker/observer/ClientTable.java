package moldau.broker.observer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import moldau.wire.Uuid;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.observer.UseKind;

/// The clients that have used this broker in the last 24 hours, within a limit of memory. At the limit, the clients
/// that have been gone longest are added to the row "others". If all are connected, new ones are counted there.
///
/// All event loops share the table, so a connection that moves is neither missed nor counted twice. A request takes
/// the table's lock only if it is the first of its client for a topic, or if the table is full.
final class ClientTable {

    static final long KEPT_MS = 24 * 3_600_000L;

    private static final long SWEEP_MS = 600_000;

    /// A row as it was under the lock.
    record Listed(ClientRow row, DescribeClusterResponse.Client client, List<ConnectionTrace> connections) {}

    private final long bytesMax;
    private final ClientRow others = new ClientRow(1, ClientIdentity.OTHERS);
    private final Map<ClientIdentity, ClientRow> byIdentity = new HashMap<>();
    private final TreeMap<Long, ClientRow> byNumber = new TreeMap<>(Map.of(others.number, others));
    /// The rows without a connection. The one that has been gone longest comes first.
    private final LinkedHashSet<ClientRow> gone = new LinkedHashSet<>();
    private long lastNumber = others.number;
    private long namedBytes;
    private long otherBytes;
    private long sweptMs;
    private long overflowsUntilMs = Long.MIN_VALUE;

    ClientTable(long bytesMax, long nowMs) {
        this.bytesMax = bytesMax;
        this.sweptMs = nowMs;
    }

    synchronized ClientRow connect(ClientIdentity identity, ConnectionTrace connection, long nowMs) {
        ClientRow row = byIdentity.get(identity);
        if (row == null) row = admit(new ClientRow(++lastNumber, identity), nowMs);
        gone.remove(row);
        row.connections.add(connection);
        return row;
    }

    private ClientRow admit(ClientRow row, long nowMs) {
        if (!charge(row.heapBytes(), nowMs)) return others;
        byIdentity.put(row.identity, row);
        byNumber.put(row.number, row);
        return row;
    }

    synchronized void disconnect(ClientRow row, ConnectionTrace connection, long nowMs) {
        row.connections.remove(connection);
        row.closedMs = nowMs;
        if (row.connections.isEmpty() && row != others) gone.add(row);
    }

    boolean isOthers(ClientRow row) {
        return row == others;
    }

    /// Returns the counters of a connected client. Those of an earlier topic with the same name are dropped.
    ClientUse use(ClientRow row, UseKind kind, String name, Uuid topicId, long nowMs) {
        ClientUse known = row.use(kind, name);
        return known != null && known.topicId.equals(topicId) ? known
                : add(row, new ClientUse(kind, name, topicId, nowMs), nowMs);
    }

    private synchronized ClientUse add(ClientRow row, ClientUse fresh, long nowMs) {
        if (row.use(fresh.kind, fresh.name) instanceof ClientUse known) {
            if (known.topicId.equals(fresh.topicId)) return known;
            remove(row, known);
        }
        if (row != others) {
            if (!charge(fresh.heapBytes(), nowMs)) return add(others, fresh, nowMs);
        } else if (otherBytes + fresh.heapBytes() <= otherBytesMax()) {
            otherBytes += fresh.heapBytes();
        } else {
            // The caller counts into an object that nobody reads.
            return fresh;
        }
        row.add(fresh);
        return fresh;
    }

    private long otherBytesMax() {
        return bytesMax / 8;
    }

    private void remove(ClientRow row, ClientUse use) {
        row.remove(use);
        if (row == others) otherBytes -= use.heapBytes();
        else namedBytes -= use.heapBytes();
    }

    private boolean charge(int bytes, long nowMs) {
        expire(nowMs);
        while (namedBytes + bytes > bytesMax - otherBytesMax()) {
            overflowsUntilMs = nowMs + KEPT_MS;
            if (gone.isEmpty()) return false;
            for (ClientUse each : drop(gone.getFirst())) {
                if (each.kind == UseKind.JOINS) continue;
                add(others, new ClientUse(each.kind, each.name, each.topicId, nowMs - each.idleMs(nowMs)), nowMs)
                        .add(each.describe(false, nowMs), nowMs);
            }
        }
        namedBytes += bytes;
        return true;
    }

    private List<ClientUse> drop(ClientRow row) {
        gone.remove(row);
        byIdentity.remove(row.identity);
        byNumber.remove(row.number);
        List<ClientUse> uses = row.uses();
        namedBytes -= row.heapBytes() + uses.stream().mapToLong(ClientUse::heapBytes).sum();
        assert namedBytes >= 0 : namedBytes;
        return uses;
    }

    private void expire(long nowMs) {
        while (!gone.isEmpty() && nowMs - gone.getFirst().closedMs > KEPT_MS) drop(gone.getFirst());
        if (nowMs - sweptMs < SWEEP_MS) return;
        sweptMs = nowMs;
        for (ClientRow row : byNumber.values()) {
            for (ClientUse each : row.uses()) if (each.idleMs(nowMs) > KEPT_MS) remove(row, each);
        }
    }

    /// Counts a refusal that concerns no topic and no group.
    synchronized void refused(ClientRow row, String why, long nowMs) {
        row.refusals = why.equals(row.refusal) ? row.refusals + 1 : 1;
        row.refusal = why;
        row.refusedMs = nowMs;
    }

    synchronized boolean hasOverflowed(long nowMs) {
        return nowMs < overflowsUntilMs;
    }

    /// Returns the wanted rows in the order of their numbers, which never change.
    synchronized List<Listed> after(long number, Predicate<ClientIdentity> isWanted, int countMax, long nowMs) {
        expire(nowMs);
        var found = new ArrayList<Listed>();
        for (ClientRow each : byNumber.tailMap(number, false).values()) {
            if (found.size() == countMax) break;
            if (!isWanted.test(each.identity)) continue;
            found.add(new Listed(each, each.describe(nowMs), List.copyOf(each.connections)));
        }
        return found;
    }
}
