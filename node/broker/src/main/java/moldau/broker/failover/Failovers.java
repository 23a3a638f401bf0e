package moldau.broker.failover;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import moldau.base.Clock;
import moldau.base.Printable;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.wire.message.BrokerHeartbeatResponse.Failover;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells operators who was suspected, on what evidence, and how long writes waited. The node that has decided a
/// failover logs and counts it, and every broker that hears of it lists it for its console. On any thread.
public final class Failovers {
    private static final Logger LOG = LoggerFactory.getLogger(Failovers.class);
    private static final Metric COUNT = Metric.total("moldau", "", "failovers_total",
            "Nodes that this node has replaced on suspicion, by kind");
    private static final Metric WAITED = Metric.total("moldau", "", "failover_wait_seconds_total",
            "Time for which writes waited before the failovers of this node, by kind");
    private static final int KEPT_MAX = 32;
    private static final int EVIDENCE_CHARACTERS_MAX = 300;

    public enum Kind {
        DEAD, SILENT, STALLED, SLOW_LEADER, SLOW_FOLLOWER,
        /// The active controller was replaced. The writes that waited are those of the metadata.
        ELECTION;

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private final Clock clock;
    private final ArrayDeque<Failover> recent = new ArrayDeque<>();
    private final long[] counts = new long[Kind.values().length];
    private final long[] waitedMs = new long[Kind.values().length];

    public Failovers(Clock clock) {
        this.clock = clock;
    }

    /// This node has taken a broker's leaderships or its places in the ISR away, or has succeeded a controller.
    ///
    /// @param evidence a clause, such as "it did not answer brokers 1 and 2"
    public synchronized void record(int node, Kind kind, String evidence, long waitMs) {
        String text = Printable.escape(evidence.substring(0, Math.min(evidence.length(), EVIDENCE_CHARACTERS_MAX)));
        LOG.warn("Failover from {} {} ({}): {}. Writes waited up to {} ms",
                kind == Kind.ELECTION ? "controller" : "broker", node, kind.word(), text, waitMs);
        counts[kind.ordinal()]++;
        waitedMs[kind.ordinal()] += Math.max(0, waitMs);
        keep(new Failover(clock.wallMs(), node, kind.word(), text, waitMs));
    }

    public void isBack(int broker, long outMs) {
        LOG.info("Broker {} is healthy again, and may rejoin the ISR after {} ms outside it", broker, outMs);
    }

    /// Adds the failovers from a controller's heartbeat response.
    public synchronized void heard(List<Failover> failovers) {
        for (Failover each : failovers) if (!recent.contains(each)) keep(each);
    }

    private void keep(Failover failover) {
        if (recent.size() == KEPT_MAX) recent.poll();
        recent.add(failover);
    }

    /// The latest failovers after a time of the wall clock, in the order in which this node learnt of them.
    public synchronized List<Failover> after(long wallMs) {
        return recent.isEmpty() ? List.of() : recent.stream().filter(each -> each.atMs() > wallMs).toList();
    }

    public synchronized void tell(Readings to) {
        for (Kind each : Kind.values()) {
            to.value(COUNT, counts[each.ordinal()], "kind", each.word());
            to.value(WAITED, waitedMs[each.ordinal()] / 1_000.0, "kind", each.word());
        }
    }
}
