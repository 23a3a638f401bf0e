package moldau.broker.observer;

import java.util.ArrayList;
import java.util.List;
import moldau.broker.connection.Principal;
import moldau.broker.connection.Request;
import moldau.wire.observer.ObservedText;

/// What the observer keeps with a connection. Only the connection's event loop changes it.
final class ConnectionTrace {

    private static final int RECENT_MAX = 32;
    private static final long RETRY_MS = 10_000;

    /// Null until the connection fetches.
    volatile FetchPositions positions;
    final TopicLookups lookups = new TopicLookups();

    /// Null until the connection does something that is counted, and after it has closed.
    private ClientRow row;
    private String clientId;
    private Principal principal;
    private long boundMs;
    /// What the latest request has used, for the case that it is throttled.
    private final List<ClientUse> recent = new ArrayList<>(0);
    private int recentRequest;

    /// Returns the row of the request's sender. A connection can change its client id with every request.
    ClientRow row(Request request, ClientTable table, long nowMs) {
        String id = ObservedText.of(request.clientId());
        boolean isSame = row != null && principal == request.principal() && clientId.equals(id);
        if (isSame && (!table.isOthers(row) || nowMs - boundMs < RETRY_MS)) return row;
        leave(table, nowMs);
        clientId = id;
        principal = request.principal();
        boundMs = nowMs;
        row = table.connect(ClientIdentity.of(request), this, nowMs);
        return row;
    }

    void leave(ClientTable table, long nowMs) {
        if (row != null) table.disconnect(row, this, nowMs);
        row = null;
        recent.clear();
    }

    void used(Request request, ClientUse use) {
        if (recentRequest != request.correlationId()) recent.clear();
        recentRequest = request.correlationId();
        if (recent.size() < RECENT_MAX && !recent.contains(use)) recent.add(use);
    }

    void throttled(int ms, long nowMs) {
        for (ClientUse each : recent) each.throttled(ms);
        if (positions != null) positions.throttled(ms, nowMs);
    }
}
