package moldau.broker.controller;

import java.util.HashMap;
import java.util.Map;
import moldau.broker.connection.Presence;

/// Remembers the connection of each broker's latest heartbeat. While it is open, the broker's process has not ended.
/// On the controller's loop.
public final class HeartbeatConnections {
    private final Map<Integer, Presence> byBroker = new HashMap<>();

    /// A connection counts for one broker only, so there are never more entries than connections.
    public void heard(int broker, Presence connection) {
        if (byBroker.get(broker) == connection) return;
        byBroker.values().removeIf(each -> each.isGone() || each == connection);
        byBroker.put(broker, connection);
    }

    public boolean isOpen(int broker) {
        return byBroker.get(broker) instanceof Presence it && !it.isGone();
    }
}
