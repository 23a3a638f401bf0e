package moldau.balance.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import moldau.balance.plan.ClusterLayout.Disk;

/// A broker in a [PlacementDraft], with running totals of what it will hold.
final class DraftBroker {
    final ClusterLayout.Broker source;
    final int id;
    /// The position among the brokers of the draft.
    final int index;
    /// Brokers in the same rack have the same number.
    final int rack;
    final boolean isAssignable;
    final boolean keepsDeletedTopics;
    /// Whether the broker may get new replicas and leaderships.
    boolean takesReplicas;

    int replicas;
    int leads;
    long bytes;
    long traffic;

    /// For each disk, the bytes that will arrive, the bytes that will leave, and the number of replicas.
    final long[] arriving;
    final long[] leaving;
    final int[] held;
    private final Disk[] disks;
    /// For each disk, the first one that is on the same file system.
    private final int[] fileSystems;
    private final List<Neighbor> neighbors = new ArrayList<>();
    private final double diskComfort;

    /// A disk of another broker that is on one of this broker's file systems.
    private record Neighbor(int fileSystem, DraftBroker broker, int disk) {}

    /// @param diskComfort see [BalancePolicy#diskComfort]
    DraftBroker(ClusterLayout.Broker source, int index, int rack, double diskComfort) {
        this.diskComfort = diskComfort;
        this.source = source;
        this.id = source.id();
        this.index = index;
        this.rack = rack;
        this.isAssignable = source.isAssignable();
        List<Disk> known = source.disks();
        this.disks = known.isEmpty() ? new Disk[] {new Disk("", ClusterLayout.UNKNOWN, ClusterLayout.UNKNOWN,
                0, false, false)} : known.toArray(Disk[]::new);
        this.keepsDeletedTopics = known.stream().anyMatch(each -> each.keptBytes() > 0);
        this.arriving = new long[disks.length];
        this.leaving = new long[disks.length];
        this.held = new int[disks.length];
        this.fileSystems = new int[disks.length];
        for (int i = 0; i < disks.length; i++) {
            int first = 0;
            while (first < i && !disks[first].seemsToShareSpaceWith(disks[i], true)) first++;
            fileSystems[i] = first == i ? i : fileSystems[first];
        }
        this.takesReplicas = isOpen();
    }

    /// Records the file systems that this broker shares with `other`, so that the other's moves count towards their
    /// usage.
    void meet(DraftBroker other) {
        for (int i = 0; i < disks.length; i++) {
            for (int theirs = 0; fileSystems[i] == i && theirs < other.disks.length; theirs++) {
                if (!disks[i].seemsToShareSpaceWith(other.disks[theirs], false)) continue;
                neighbors.add(new Neighbor(i, other, theirs));
            }
        }
    }

    /// Whether the broker is running and has a disk for new replicas.
    boolean isOpen() {
        return source.presence() == ClusterLayout.Presence.UP && diskFor(0) >= 0;
    }

    int diskCount() {
        return disks.length;
    }

    Disk disk(int disk) {
        return disks[disk];
    }

    boolean isUsable(int disk) {
        return !disks[disk].isCordoned() && !disks[disk].isOffline();
    }

    /// The disk for a new replica of this size, or -1. Of the disks with room to spare, it is the one with the fewest
    /// replicas. If no disk has room to spare, it is on the emptiest file system.
    int diskFor(long bytes) {
        int best = -1;
        for (int i = 0; i < disks.length; i++) if (isUsable(i) && (best < 0 || isBetter(i, best, bytes))) best = i;
        return best;
    }

    private boolean isBetter(int disk, int other, long bytes) {
        if (fileSystems[disk] == fileSystems[other]) return held[disk] < held[other];
        boolean isRoomy = hasRoomBesideKept(disk, bytes, diskComfort);
        if (isRoomy != hasRoomBesideKept(other, bytes, diskComfort)) return isRoomy;
        return isRoomy ? held[disk] < held[other] : peakUse(disk, bytes) < peakUse(other, bytes);
    }

    /// Whether a disk's usage stays within the fraction `use` after adding `more` bytes, without purging its
    /// recoverable deleted topics.
    boolean hasRoomBesideKept(int disk, long more, double use) {
        return peakUse(disk, more + disks[disk].keptBytes()) <= use;
    }

    /// The share of a disk that is in use if `more` bytes arrive too, or 0 if the size of the disk is not known.
    /// Replicas that will leave still count, so that the moves of a plan are safe in any order.
    double peakUse(int disk, long more) {
        Disk it = disks[disk];
        if (it.totalBytes() <= 0) return 0;
        return (double) (it.usedBytes() + onFileSystem(disk, each -> each.arriving) + more) / it.totalBytes();
    }

    /// The share of a disk that is in use when all moves have ended.
    double finalUse(int disk) {
        return peakUse(disk, -onFileSystem(disk, each -> each.leaving));
    }

    private long onFileSystem(int disk, Function<DraftBroker, long[]> bytesOf) {
        long[] bytesByDisk = bytesOf.apply(this);
        long sum = 0;
        for (int i = 0; i < disks.length; i++) if (fileSystems[i] == fileSystems[disk]) sum += bytesByDisk[i];
        for (Neighbor each : neighbors) {
            if (each.fileSystem == fileSystems[disk]) sum += bytesOf.apply(each.broker)[each.disk];
        }
        return sum;
    }

    /// Counts bytes whose disk is not known yet, once for each file system.
    void expectAnywhere(long more) {
        for (int i = 0; i < disks.length; i++) if (fileSystems[i] == i) arriving[i] += more;
    }

    BalancePlan.Share share() {
        return new BalancePlan.Share(replicas, leads, bytes, traffic);
    }
}
