package moldau.trials.simulation;

import java.util.List;
import java.util.Map;
import moldau.base.Endpoint;
import moldau.base.sim.Chance;
import moldau.base.sim.SimDisk;
import moldau.base.sim.Universe;
import moldau.state.cluster.ClusterImage;
import moldau.trials.wild.WildCluster;
import moldau.trials.wild.Wilderness;

/// Joins a [Wilderness] to a run: it hands it the faults that are its own, and shows it the cluster.
final class WildScenario implements FocusScenario, WildCluster {
    private final Stage stage;
    private final Cluster cluster;
    private final Wilderness wilderness;

    WildScenario(Stage stage, Cluster cluster, ReplicaLedger replicas, Accounts accounts) {
        this.stage = stage;
        this.cluster = cluster;
        var usual = new Wilderness.Usual(Stage.topic(0), Member.GROUP, accounts.transactionalIds());
        this.wilderness = new Wilderness(this, usual, stage.profile().shape().focus() == Focus.OLD);
        accounts.beginWhen(wilderness::hasAged);
        // It gives each broker its object store.
        new RemoteStorage(stage, cluster, replicas);
    }

    @Override
    public void start() {
        wilderness.start();
    }

    @Override
    public boolean happen(Fault fault, Aftermath aftermath) {
        if (!wilderness.isReady()) return false;
        var chance = new Chance(stage.plan().seed(), "wild fault", fault.number());
        switch (fault.kind()) {
            case WILD_SETTINGS -> wilderness.changeSettings(chance, fault.lastsNanos());
            case WRONG_NUMBERS -> wilderness.sendWrongNumbers(chance, fault.number());
            case CROWD -> wilderness.sendCrowd(chance, fault.number());
            case LARGE_BATCH -> wilderness.sendLargeBatch(chance);
            case WILD_FILE -> {
                return wilderness.changeFile(chance);
            }
            case LEAP_CLOCKS -> {
                return wilderness.leap(chance);
            }
            default -> throw new AssertionError(fault.kind());
        }
        return true;
    }

    @Override
    public void look() {
        wilderness.look();
    }

    @Override
    public void quiet() {
        wilderness.quiet();
    }

    @Override
    public void desert() {
        wilderness.desert();
    }

    @Override
    public String whatIsMissing() {
        return wilderness.whatIsMissing();
    }

    @Override
    public Universe universe() {
        return stage.universe();
    }

    @Override
    public int brokers() {
        return cluster.machines().size();
    }

    @Override
    public int replicas() {
        return stage.profile().storage().replicas();
    }

    @Override
    public int inSyncMin() {
        return stage.profile().storage().inSyncMin();
    }

    @Override
    public ClusterImage image() {
        return cluster.image();
    }

    @Override
    public Endpoint controller() {
        return cluster.controllerEndpoint();
    }

    @Override
    public List<Running> running() {
        return cluster.machines().stream().filter(Machine::isReady)
                .map(each -> new Running(each.node(), each.host().life())).toList();
    }

    @Override
    public boolean restart(int id, Map<String, String> changed, boolean isClean) {
        Machine machine = cluster.machine(id);
        if (!machine.accepts(changed)) return false;
        machine.restartAs(changed.isEmpty() ? Disguise.NONE : () -> changed, isClean);
        return true;
    }

    @Override
    public boolean runsAsUsual(int id) {
        return cluster.machine(id).disguise() == Disguise.NONE;
    }

    @Override
    public SimDisk disk(int id) {
        return cluster.machine(id).disk();
    }

    @Override
    public void whileAllAreDown(Runnable meanwhile) {
        cluster.machines().forEach(Machine::end);
        meanwhile.run();
        cluster.machines().forEach(Machine::revive);
    }

    @Override
    public boolean check(boolean promise, String invariant, String what) {
        return stage.verdict().check(promise, invariant, what);
    }

    @Override
    public void reached(String state) {
        stage.reached().saw(state);
    }

    @Override
    public void says(String what) {
        stage.says(what);
    }
}
