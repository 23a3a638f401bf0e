package moldau.broker.connection;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import moldau.base.metrics.Metric;

/// The connections of one loop, by listener, and what waits in them. On that loop; what [#figures] gives may be
/// read by anybody.
final class ConnectionMeters {
    private static final Metric OPEN = Metric.attribute(
            "kafka.server", "socket-server-metrics", "connection-count", "Open connections");
    private static final Metric CAME = Metric.total(
            "kafka.server", "socket-server-metrics", "connection-creation-total", "Connections opened");
    private static final Metric WENT = Metric.total(
            "kafka.server", "socket-server-metrics", "connection-close-total", "Connections closed");
    private static final Metric HELD_BACK = queue(
            "RequestQueueSize", "Connections whose next request waits for an earlier response or for the authorizer");
    private static final Metric LEAVING = queue("ResponseQueueSize",
            "Responses that are not yet completely written to the socket");

    private static final class OfListener {
        private long came;
        private long went;
        /// Connections that have moved here from other loops, less those that have moved away.
        private long movedIn;
    }

    private record Row(String listener, long open, long came, long went) {}

    private final TreeMap<String, OfListener> byListener = new TreeMap<>();

    private static Metric queue(String name, String help) {
        return Metric.gauge("kafka.network", "RequestChannel", name, help);
    }

    private OfListener of(ClientConnection it) {
        return byListener.computeIfAbsent(it.listener().name(), _ -> new OfListener());
    }

    void came(ClientConnection it) {
        of(it).came++;
    }

    void went(ClientConnection it) {
        of(it).went++;
    }

    /// @param change 1 if the connection has moved here, and -1 if it has moved away
    void moved(ClientConnection it, int change) {
        of(it).movedIn += change;
    }

    /// @param open the connections there are
    /// @param loop its number
    ConnectionFigures figures(Iterable<ClientConnection> open, int loop) {
        List<Row> rows = new ArrayList<>();
        byListener.forEach((listener, of) ->
                rows.add(new Row(listener, of.came - of.went + of.movedIn, of.came, of.went)));
        int held = 0;
        int leaving = 0;
        for (ClientConnection each : open) {
            if (each.isHeldBack()) held++;
            leaving += each.leavingCount();
        }
        int heldBack = held;
        int sending = leaving;
        return to -> {
            String processor = Integer.toString(loop);
            for (Row each : rows) {
                String[] tags = {"listener", each.listener, "networkProcessor", processor};
                to.value(OPEN, each.open, tags);
                to.value(CAME, each.came, tags);
                to.value(WENT, each.went, tags);
            }
            to.value(HELD_BACK, heldBack);
            to.value(LEAVING, sending);
        };
    }
}
