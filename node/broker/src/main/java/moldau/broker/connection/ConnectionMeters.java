package moldau.broker.connection;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import moldau.base.Clock;
import moldau.base.metrics.Metric;
import moldau.base.metrics.RecentSum;

/// Counts one event loop's connections by listener, and their queued requests and responses. It is used on that loop,
/// but the result of [#figures] may be read on any thread.
final class ConnectionMeters {
    private static final Metric OPEN = Metric.attribute(
            "kafka.server", "socket-server-metrics", "connection-count", "Open connections");
    private static final Metric CAME = Metric.total(
            "kafka.server", "socket-server-metrics", "connection-creation-total", "Connections opened");
    private static final Metric WENT = Metric.total(
            "kafka.server", "socket-server-metrics", "connection-close-total", "Connections closed");
    private static final Metric CAME_RATE = Metric.attribute(
            "kafka.server", "socket-server-metrics", "connection-creation-rate", "Connections opened per second");
    private static final Metric WENT_RATE = Metric.attribute(
            "kafka.server", "socket-server-metrics", "connection-close-rate", "Connections closed per second");
    private static final Metric BY_SOFTWARE = Metric.attribute("kafka.server", "socket-server-metrics", "connections",
            "Open connections by client software; past 50 kinds on an event loop, the rest count as others");
    private static final Metric ACCEPTED = Metric.total("kafka.server", "socket-server-metrics",
            "successful-authentication-total", "SASL authentications and re-authentications that succeeded");
    private static final Metric REJECTED = Metric.total("kafka.server", "socket-server-metrics",
            "failed-authentication-total", "SASL authentications and re-authentications that failed");
    private static final Metric EXPIRED = Metric.total("kafka.server", "socket-server-metrics",
            "expired-connections-killed-count", "Connections closed because their SASL session had expired");
    private static final Metric ALL_EXPIRED = Metric.gauge("kafka.network", "SocketServer",
            "ExpiredConnectionsKilledCount", "Connections of all listeners closed because their SASL session expired");
    private static final Metric HELD_BACK = queue(
            "RequestQueueSize", "Connections whose next request waits for an earlier response or for the authorizer");
    private static final Metric LEAVING = queue("ResponseQueueSize",
            "Responses that are not yet completely written to the socket");

    /// Clients choose what they call their software, and each name becomes a series.
    private static final int KINDS_MAX = 50;
    private static final ClientConnection.Software OTHERS = new ClientConnection.Software("others", "others");

    private final class OfListener {
        private final RecentSum coming = new RecentSum(clock.nowNanos());
        private final RecentSum going = new RecentSum(clock.nowNanos());
        private long came;
        private long went;
        private long accepted;
        private long rejected;
        private long expired;
        /// Connections that have moved here from other loops, less those that have moved away.
        private long movedIn;
    }

    private record Row(String listener, long open, long came, long went, long accepted, long rejected, long expired,
            double cameRate, double wentRate) {}

    private record Kind(String listener, ClientConnection.Software software) {}

    private final TreeMap<String, OfListener> byListener = new TreeMap<>();
    private final Clock clock;

    ConnectionMeters(Clock clock) {
        this.clock = clock;
    }

    private static Metric queue(String name, String help) {
        return Metric.gauge("kafka.network", "RequestChannel", name, help);
    }

    private OfListener of(ClientConnection it) {
        return byListener.computeIfAbsent(it.listener().name(), _ -> new OfListener());
    }

    void came(ClientConnection it) {
        of(it).came++;
        of(it).coming.add(1, clock.nowNanos());
    }

    void went(ClientConnection it) {
        of(it).went++;
        of(it).going.add(1, clock.nowNanos());
    }

    void authenticated(ClientConnection it, boolean isAccepted) {
        if (isAccepted) of(it).accepted++;
        else of(it).rejected++;
    }

    void expired(ClientConnection it) {
        of(it).expired++;
    }

    /// @param change 1 if the connection has moved here, and -1 if it has moved away
    void moved(ClientConnection it, int change) {
        of(it).movedIn += change;
    }

    /// @param open the open connections
    /// @param loop the event loop's index
    ConnectionFigures figures(Iterable<ClientConnection> open, int loop) {
        List<Row> rows = new ArrayList<>();
        byListener.forEach((listener, of) -> rows.add(new Row(listener, of.came - of.went + of.movedIn, of.came,
                of.went, of.accepted, of.rejected, of.expired, of.coming.perSecond(clock.nowNanos()),
                of.going.perSecond(clock.nowNanos()))));
        var kinds = new LinkedHashMap<Kind, Integer>();
        int held = 0;
        int leaving = 0;
        for (ClientConnection each : open) {
            var kind = new Kind(each.listener().name(), each.software());
            boolean fits = kinds.size() < KINDS_MAX || kinds.containsKey(kind);
            kinds.merge(fits ? kind : new Kind(kind.listener, OTHERS), 1, Integer::sum);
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
                to.value(CAME_RATE, each.cameRate, tags);
                to.value(WENT_RATE, each.wentRate, tags);
                to.value(ACCEPTED, each.accepted, tags);
                to.value(REJECTED, each.rejected, tags);
                to.value(EXPIRED, each.expired, tags);
            }
            kinds.forEach((kind, count) -> to.value(BY_SOFTWARE, count, "clientSoftwareName", kind.software.name(),
                    "clientSoftwareVersion", kind.software.version(), "listener", kind.listener,
                    "networkProcessor", processor));
            to.value(ALL_EXPIRED, rows.stream().mapToLong(Row::expired).sum());
            to.value(HELD_BACK, heldBack);
            to.value(LEAVING, sending);
        };
    }
}
