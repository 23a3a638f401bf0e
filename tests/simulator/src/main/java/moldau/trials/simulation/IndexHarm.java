package moldau.trials.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import moldau.base.Path;
import moldau.base.sim.Chance;
import moldau.broker.partition.Partition;
import moldau.log.SmallFile;

/// Damages the offset and time indexes of a running broker's logs. That must cost nothing, so it needs no [Budget].
/// Clients go on reading through them, and a [SearchAudit] tries the searches that they seldom make.
final class IndexHarm {
    private static final int OVERWRITTEN_BYTES_MAX = 64;

    private final Stage stage;
    private final ReplicaLedger replicas;

    IndexHarm(Stage stage, ReplicaLedger replicas) {
        this.stage = stage;
        this.replicas = replicas;
    }

    /// @return false if no index was damaged
    boolean happen(Fault fault, Machine machine) {
        if (!machine.isReady()) return false;
        var chance = new Chance(stage.plan().seed(), "indexes", fault.number());
        List<Partition> damaged = new ArrayList<>();
        for (Partition each : replicas.heldBy(machine)) {
            if (machine.look(() -> spoil(home(machine, each), chance))) damaged.add(each);
        }
        if (damaged.isEmpty()) return false;
        Partition audited = damaged.get(chance.below(damaged.size()));
        new SearchAudit(stage, audited + " on " + machine, chance)
                .run(audited.log(), LogFiles.read(machine, home(machine, audited)));
        return true;
    }

    private static Machine.Home home(Machine machine, Partition partition) {
        return new Machine.Home(machine.host().disk(partition.directory()), partition.log().directory());
    }

    private boolean spoil(Machine.Home home, Chance chance) {
        boolean isDamaged = false;
        for (Path each : home.disk().list(home.directory())) {
            if (!each.name().endsWith(".index") && !each.name().endsWith(".timeindex")) continue;
            ByteBuffer bytes = SmallFile.bytes(home.disk(), each);
            if (!bytes.hasRemaining() || chance.below(2) == 0) continue;
            int position = chance.below(bytes.remaining());
            byte[] spoilt = chance.below(4) == 0 ? new byte[1 + chance.below(OVERWRITTEN_BYTES_MAX)]
                    : new byte[] {(byte) (bytes.get(position) ^ 1 << chance.below(Byte.SIZE))};
            stage.says(spoilt.length + " bytes are damaged at " + position + " of " + each);
            home.disk().spoil(each, position, spoilt);
            isDamaged = true;
        }
        return isDamaged;
    }
}
