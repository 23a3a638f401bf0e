package moldau.trials.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.sim.Chance;
import moldau.base.sim.SimDisk;
import moldau.broker.metadata.DirectoryRefused;
import moldau.log.SmallFile;
import moldau.wire.batch.Batches;

/// Deletes and damages single files of a machine while its node is down, as a file system check or an incomplete copy
/// would. In half of the cases the node was shut down cleanly.
final class FileHarm {
    private static final long SHUTDOWN_NANOS = 1_000_000_000L;
    private static final long LOOK_NANOS = 200_000_000L;
    private static final Path METADATA = new Path("__cluster_metadata-0");
    private static final int OFFSET_DIGITS = 20;

    private final Stage stage;
    private final Budget budget;
    private final Aftermath aftermath;
    /// Null while no segment awaits its repair.
    private LostSegment lost;

    private record LostSegment(Machine machine, Machine.Home home) {
        boolean isRepaired() {
            if (!machine.disks().contains(home.disk())) return true;
            return machine.isReady() && machine.look(() -> home.disk().list(home.directory()).stream()
                    .map(each -> each.name().split("-")).filter(parts -> parts.length > 4 && parts[1].equals("seal"))
                    .allMatch(parts -> isWhole(Long.parseLong(parts[2]), parts[4])));
        }

        private boolean isWhole(long base, String sealedBytes) {
            ByteBuffer bytes = SmallFile.bytes(home.disk(), home.directory().child("%020d.log".formatted(base)));
            return bytes != null && !sealedBytes.equals("lost") && bytes.remaining() >= Integer.parseInt(sealedBytes);
        }
    }

    FileHarm(Stage stage, Budget budget, Aftermath aftermath) {
        this.stage = stage;
        this.budget = budget;
        this.aftermath = aftermath;
    }

    /// @return false if the budget does not allow it
    boolean happen(Fault fault, Machine machine) {
        boolean losesRecords = fault.kind() == FaultKind.LOSE_SEGMENT;
        if (!machine.isReady() || losesRecords && !budget.comparesLogs()) return false;
        if (losesRecords ? !budget.mayLoseDisk(machine) : !budget.mayEnd(machine)) return false;
        var chance = new Chance(stage.plan().seed(), "files", fault.number());
        if (chance.below(2) == 0) machine.stop();
        aftermath.lasting(SHUTDOWN_NANOS, machine, () -> {
            machine.end();
            boolean areDisksWell = !machine.isFailingSync()
                    && machine.disks().stream().noneMatch(each -> each.ills().isFailing());
            if (areDisksWell) harm(fault.kind(), machine, chance);
            machine.revive();
        });
        return true;
    }

    private void harm(FaultKind kind, Machine machine, Chance chance) {
        switch (kind) {
            case LOSE_SEGMENT -> loseSegment(machine, chance);
            case SPOIL_INDEXES -> logs(machine).forEach(each -> spoilIndexes(each, chance));
            case SPOIL_METADATA -> spoilMetadata(machine, chance);
            default -> throw new AssertionError(kind);
        }
    }

    private List<Machine.Home> logs(Machine machine) {
        return Stream.concat(stage.partitions().stream(), Accounts.partitions().stream())
                .map(each -> machine.home(each, null)).filter(each -> !each.directory().name().contains(".")).toList();
    }

    private static List<Path> files(Machine.Home home, String suffix) {
        return home.disk().list(home.directory()).stream().filter(each -> each.name().endsWith(suffix)).toList();
    }

    private static long offsetOf(Path file) {
        return Long.parseLong(file.name().substring(0, OFFSET_DIGITS));
    }

    private void loseSegment(Machine machine, Chance chance) {
        List<Machine.Home> logs = logs(machine).stream().filter(each -> !files(each, ".log").isEmpty()).toList();
        if (logs.isEmpty() || lost != null) return;
        Machine.Home home = logs.get(chance.below(logs.size()));
        List<Path> segments = files(home, ".log");
        shortenOrDelete(home.disk(), segments.get(chance.below(segments.size())), chance);
        lost = new LostSegment(machine, home);
        budget.underWay(machine);
        awaitRepair();
    }

    private void awaitRepair() {
        aftermath.later(LOOK_NANOS, () -> {
            if (!lost.isRepaired()) {
                awaitRepair();
                return;
            }
            stage.reached().saw("a lost segment was repaired");
            budget.over(lost.machine);
            lost = null;
        });
    }

    /// Empty if every lost segment is repaired.
    String whatIsLost() {
        return lost == null || lost.isRepaired() ? "" : lost.machine + " lacks a segment of " + lost.home.directory();
    }

    private void spoilIndexes(Machine.Home home, Chance chance) {
        // The snapshots at segments' starts are the only trace of batches that were deleted or compacted away.
        long sparedUpTo = !home.directory().name().startsWith(Accounts.NAME) ? -1
                : files(home, ".log").stream().mapToLong(FileHarm::offsetOf).max().orElse(-1);
        Stream<Path> snapshots = files(home, ".snapshot").stream().filter(each -> offsetOf(each) > sparedUpTo);
        Stream.concat(files(home, ".txnindex").stream(), snapshots).forEach(each -> {
            int bytes = SmallFile.bytes(home.disk(), each).remaining();
            if (bytes == 0 || chance.below(2) == 0) return;
            if (chance.below(2) == 0) shortenOrDelete(home.disk(), each, chance);
            else flip(home.disk(), each, chance.below(bytes));
        });
    }

    /// A broker fetches the log again. A controller must refuse to start, and then gets the bit back.
    private void spoilMetadata(Machine machine, Chance chance) {
        var home = new Machine.Home(machine.disk(), METADATA);
        ByteBuffer mark = SmallFile.bytes(home.disk(), METADATA.child("moldau-committed"));
        if (mark == null || mark.remaining() < 2 * Long.BYTES || mark.getLong(0) != ~mark.getLong(Long.BYTES)) return;
        long snapshotEnd = files(home, ".checkpoint").stream().mapToLong(FileHarm::offsetOf).max().orElse(0);
        Path segment = files(home, ".log").getLast();
        var lastBytes = new ArrayList<Integer>();
        for (Batches all = new Batches().over(SmallFile.bytes(home.disk(), segment)); all.next(); ) {
            if (all.batch().nextOffset() > mark.getLong(0)) break;
            if (all.batch().baseOffset() >= snapshotEnd) lastBytes.add(all.position() - 1);
            if (all.batch().nextOffset() == mark.getLong(0)) break;
        }
        if (lastBytes.isEmpty()) return;
        int position = lastBytes.get(chance.below(lastBytes.size()));
        flip(home.disk(), segment, position);
        if (!machine.isController()) return;
        try {
            machine.revive();
            stage.verdict().check(!machine.isUp(), "I44", machine + " has started with a damaged metadata log");
        } catch (DirectoryRefused _) {
            stage.reached().saw("a controller refused its metadata log");
            machine.end();
        }
        flip(home.disk(), segment, position);
    }

    private void shortenOrDelete(SimDisk disk, Path path, Chance chance) {
        boolean deletes = chance.below(2) == 0;
        stage.says(path + (deletes ? " is deleted" : " is cut short"));
        if (deletes) {
            disk.delete(path);
            return;
        }
        try (Disk.File file = disk.open(path, Disk.Mode.WRITE)) {
            file.truncate(file.size() / 2);
        }
    }

    private void flip(SimDisk disk, Path path, int position) {
        stage.says("a bit flips at " + position + " of " + path);
        disk.spoil(path, position, new byte[] {(byte) (SmallFile.bytes(disk, path).get(position) ^ 1)});
    }
}
