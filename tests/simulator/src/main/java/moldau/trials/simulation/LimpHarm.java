package moldau.trials.simulation;

import java.util.List;
import java.util.function.BiConsumer;
import moldau.base.sim.Fabric;
import moldau.base.sim.SimHost;

/// Makes a machine slow, or fail on one side only, so that it looks healthy to some and ill to others.
final class LimpHarm {
    private static final long MILLISECOND = 1_000_000L;
    /// A limping part is late by about a second.
    private static final int LATE_MS_MIN = 900;
    private static final int LATE_MS_MORE = 300;
    /// How long a limping event loop runs between two stalls.
    private static final long RUNS_NANOS = 20 * MILLISECOND;

    private final Cluster cluster;
    private final Fabric fabric;
    private final Aftermath aftermath;

    LimpHarm(Stage stage, Cluster cluster, Aftermath aftermath) {
        this.cluster = cluster;
        this.fabric = stage.universe().fabric();
        this.aftermath = aftermath;
    }

    void happen(Fault fault, Machine machine) {
        SimHost host = machine.host();
        long lateNanos = (LATE_MS_MIN + (fault.other() >> 8) % LATE_MS_MORE) * MILLISECOND;
        long lastsNanos = Math.min(fault.lastsNanos(), aftermath.untilHealedNanos());
        switch (fault.kind()) {
            case DELAY -> {
                oneWay(fault, machine, (from, to) -> fabric.lag(from, to, lateNanos));
                aftermath.after(fault, () -> oneWay(fault, machine, (from, to) -> fabric.lag(from, to, 0)));
            }
            case ISOLATE_ONE_WAY -> {
                oneWay(fault, machine, fabric::cut);
                aftermath.after(fault, () -> oneWay(fault, machine, fabric::heal));
            }
            case CUT_FROM_BROKERS -> cutFromBrokers(fault, machine);
            case HANG_LOOP -> host.stallLoop(fault.other(), lastsNanos);
            case LIMP_LOOP -> limp(host, fault.other(), lateNanos, lastsNanos);
            case LIMP_DISK -> {
                host.lagDisks(lateNanos);
                aftermath.after(fault, () -> host.lagDisks(0));
            }
            default -> throw new AssertionError(fault.kind());
        }
    }

    /// Does something to all ways from the machine to the others, or to all ways back.
    private void oneWay(Fault fault, Machine machine, BiConsumer<SimHost, SimHost> what) {
        for (Machine each : cluster.machines()) {
            if (each == machine) continue;
            if ((fault.other() & 1) == 0) what.accept(machine.host(), each.host());
            else what.accept(each.host(), machine.host());
        }
    }

    private void cutFromBrokers(Fault fault, Machine machine) {
        Machine president = cluster.president();
        List<Machine> others = cluster.brokers().stream().filter(each -> each != machine && each != president).toList();
        for (Machine each : others) {
            fabric.cutBothWays(machine.host(), each.host());
            aftermath.after(fault, () -> {
                fabric.heal(machine.host(), each.host());
                fabric.heal(each.host(), machine.host());
            });
        }
    }

    private void limp(SimHost host, int loop, long stallNanos, long leftNanos) {
        if (leftNanos <= 0) return;
        host.stallLoop(loop, Math.min(stallNanos, leftNanos));
        long roundNanos = stallNanos + RUNS_NANOS;
        aftermath.later(roundNanos, () -> limp(host, loop, stallNanos, leftNanos - roundNanos));
    }
}
