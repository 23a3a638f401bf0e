package moldau.console.api;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import moldau.base.Endpoint;
import moldau.client.Unreachable;
import moldau.client.engine.admin.BulkCall;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.http.CallerClients;
import moldau.status.Outage;
import moldau.wire.message.DescribeClusterResponse;

/// Finds out which brokers respond, so that no page waits for one that does not. The metadata cannot say: it lists a
/// dead broker as running until the controller fences the broker, and for ever if there is no controller.
final class BrokerReachability {
    private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);
    /// A page waits this long for a broker of which nothing recent is known.
    private static final long WAIT_MS = 200;
    private static final long SILENT_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);
    /// The results of the last pings are ignored once they are older than this.
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private enum Standing { UNKNOWN, PRESENT, SILENT }

    /// @param before what is assumed until the request has an outcome
    private record Ping(Endpoint at, CompletableFuture<Standing> outcome, long sentNanos, Standing before) {}

    private final CallerClients cluster;
    private final NodeMemory memory;
    private Map<Integer, Ping> pings = Map.of();
    private Outage last;
    private long lastNanos;

    BrokerReachability(CallerClients cluster, NodeMemory memory) {
        this.cluster = cluster;
        this.memory = memory;
    }

    /// Pings the brokers, and returns which do not respond. May block briefly; the result is cached for a second.
    synchronized Outage outage() {
        if (last != null && System.nanoTime() - lastNanos < EVERY_NANOS) return last;
        boolean isRecent = last != null && System.nanoTime() - lastNanos < RECENT_NANOS;
        ClusterAdmin admin = cluster.quickAdmin();
        var next = new HashMap<Integer, Ping>();
        var fenced = new TreeSet<Integer>();
        var brokers = admin.nodes().registeredBrokers().brokers();
        for (DescribeClusterResponse.Broker each : brokers) {
            if (each.isFenced()) {
                fenced.add(each.brokerId());
                continue;
            }
            var at = new Endpoint(each.host(), each.port());
            Ping before = pings.get(each.brokerId());
            if (before != null && !before.at.equals(at)) before = null;
            // The console's own broker has just responded, though perhaps at another address.
            boolean isOwn = each.brokerId() == memory.node() || brokers.size() == 1;
            next.put(each.brokerId(), before != null && !before.outcome.isDone() ? before : ping(admin, at,
                    before != null && isRecent ? before.outcome.join() : isOwn ? Standing.PRESENT : Standing.UNKNOWN));
        }
        pings = next;
        CompletableFuture.allOf(pings.values().stream().filter(each -> each.before == Standing.UNKNOWN)
                .map(Ping::outcome).toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS).join();
        last = tally(fenced);
        lastNanos = System.nanoTime();
        return last;
    }

    /// A broker that refuses the request has responded all the same.
    private static Ping ping(ClusterAdmin admin, Endpoint at, Standing before) {
        return new Ping(at, admin.nodes().featuresRequest().sendTo(at)
                .handle((_, why) -> BulkCall.unwrapped(why) instanceof Unreachable ? Standing.SILENT
                : Standing.PRESENT), System.nanoTime(), before);
    }

    private Outage tally(Set<Integer> fenced) {
        var silent = new TreeMap<Integer, Endpoint>();
        var late = new TreeSet<Integer>();
        pings.forEach((broker, ping) -> {
            Standing standing = ping.outcome.getNow(
                    System.nanoTime() - ping.sentNanos > SILENT_NANOS ? Standing.SILENT : ping.before);
            if (standing == Standing.SILENT) silent.put(broker, ping.at);
            if (standing == Standing.UNKNOWN) late.add(broker);
        });
        return new Outage(silent, late, fenced, memory.quorum().get());
    }
}
