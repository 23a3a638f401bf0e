package moldau.trials.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import moldau.balance.BalanceClient;
import moldau.balance.Balancer;
import moldau.balance.MoveOrders;
import moldau.balance.MoveRunner;
import moldau.balance.MoveThrottles;
import moldau.balance.plan.BalancePolicy;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.MoveReason;
import moldau.base.settings.Settings;
import moldau.base.sim.Universe;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.config.AdminSettings;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Links;
import moldau.trials.simulation.Guest;
import moldau.trials.simulation.Plan;
import moldau.trials.simulation.Profile;
import moldau.trials.simulation.Report;
import moldau.trials.simulation.Simulation;
import moldau.trials.simulation.Trace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A very impatient balancer works on the simulator's real nodes, while they crash, lose disks and fill up, and an
/// operator reassigns. All of the simulator's invariants must hold, and the balancer must come to rest without leaving
/// a throttle. `-Dbalance.seeds=N` runs more seeds, and `-Dbalance.from=N` begins with seed N.
@Tag("long")
@Tag("slow")
@Tag("services")
class SimulatedBalancerTest {
    private static final BalancePolicy POLICY = BalancePolicy.of(Map.of(BalancePolicy.MODE, "act",
            BalancePolicy.LOST_BROKER_MS, "1000", BalancePolicy.DELAY_MS, "1000",
            BalancePolicy.IMBALANCE_MS, "2000")::get);
    private static final long PAUSE_NANOS = 500_000_000L;
    private static final int SURVEYS_PER_LIFE = 40;
    private static final int SURVEYS_AT_REST = 12;

    private final Map<MoveReason, Integer> done = new EnumMap<>(MoveReason.class);

    @Test
    void nothingIsLostAndTheBalancerComesToRest() {
        int from = Integer.getInteger("balance.from", 0);
        for (int seed = from; seed < from + Integer.getInteger("balance.seeds", 3); seed++) {
            Report report = Simulation.run(Plan.of(seed, Profile.drawn(seed, Profile.Shape.CHANGING)), Trace.NONE,
                    new BalancerHost());
            assertNull(report.violation(), "seed " + seed);
        }
        System.out.println("completed moves by reason: " + done);
        assertTrue(!done.isEmpty(), "the balancer has moved nothing");
    }

    /// Does what a broker does with its balancer. From time to time, a successor that knows nothing takes over.
    private final class BalancerHost implements Guest {
        private Universe universe;
        private Links links;
        private BalanceClient client;
        private Balancer balancer = new Balancer();
        private int surveys;
        private int surveysAtRest;

        @Override
        public void start(Universe in, String bootstrap) {
            universe = in;
            var texts = Map.of("bootstrap.servers", bootstrap, "request.timeout.ms", "10000");
            links = Links.of(universe.host("balancer").boot(1), Settings.parse(AdminSettings.TABLE, texts).orThrow(),
                    60_000);
            client = new BalanceClient(new ClusterAdmin(links), true);
            survey();
        }

        private void survey() {
            then(client.survey(), this::decide);
        }

        private void decide(ClusterLayout layout) {
            if (++surveys % SURVEYS_PER_LIFE == 0) balancer = new Balancer();
            long nowMs = universe.nowNanos() / 1_000_000;
            MoveOrders orders = balancer.see(layout, POLICY, true, nowMs, nowMs);
            for (var each : orders.start()) assertEquals(each.from().size(), each.to().size(), "I80");
            for (MoveRunner.Ended each : balancer.ended()) {
                if (each.end() == MoveRunner.End.DONE) done.merge(each.move().reason(), 1, Integer::sum);
            }
            boolean isThrottled = layout.clusterSettings().containsKey(MoveThrottles.OWN_RATE)
                    || layout.topics().values().stream().anyMatch(each -> !each.leaderThrottles().equals(List.of()));
            surveysAtRest = orders.isEmpty() && !balancer.isBusy() && !isThrottled ? surveysAtRest + 1 : 0;
            then(client.deliver(orders), refusals -> {
                refusals.moves().forEach((partition, why) -> balancer.refused(partition, why.getMessage()));
                universe.after(PAUSE_NANOS, this::survey);
            });
        }

        /// A future would keep to itself what a bug throws, so the answer is looked at outside of it.
        private <T> void then(CompletableFuture<T> answer, Consumer<T> next) {
            answer.whenComplete((value, failure) -> universe.after(0, () -> {
                RuntimeException cause = failure == null ? null : BalanceClient.cause(failure);
                if (cause == null) next.accept(value);
                else if (cause instanceof Unreachable || cause instanceof Refused) {
                    universe.after(PAUSE_NANOS, this::survey);
                } else throw cause;
            }));
        }

        @Override
        public String whatIsMissing() {
            return surveysAtRest >= SURVEYS_AT_REST ? ""
                    : "I83, I85: the balancer is not at rest: " + balancer.status();
        }
    }
}
