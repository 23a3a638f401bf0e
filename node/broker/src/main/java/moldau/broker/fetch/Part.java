package moldau.broker.fetch;

import java.util.ArrayList;
import moldau.base.Loop;
import moldau.base.fault.DiskFault;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Watch;
import moldau.wire.Errors;

/// The share of a fetch that one loop owns: read and watched over there.
final class Part {
    /// What an aborted transaction takes, as an object and in the response.
    private static final int ABORTED_BYTES = 64;
    /// A response names so many of them however short memory is.
    private static final int ABORTED_FEW = 64;

    final Shard shard;
    private final Reading reading;
    private final ArrayList<Asked> asked = new ArrayList<>(1);
    private ArrayList<Watch> watches;
    private ArrayList<Asked> changed;
    /// The partition that was the first to have records, and whose first batch may therefore exceed all limits.
    private Asked front;
    private boolean gone;
    private boolean holdsUpDeletion;

    Part(Shard shard, Reading reading) {
        this.shard = shard;
        this.reading = reading;
    }

    void add(Asked one) {
        asked.add(one);
    }

    /// Whether a read has found that a deletion of records waits for this follower. Between reads, on the home loop.
    boolean holdsUpDeletion() {
        return holdsUpDeletion;
    }

    /// @param watch whether to hear of news from now on
    void read(boolean watch) {
        Loop home = reading.home();
        if (shard.loop() == home) {
            readGuarded(watch);
            reading.partRead();
            return;
        }
        shard.loop().insist(() -> {
            readGuarded(watch);
            home.insist(reading.task(reading::partRead));
        });
    }

    /// A reader changes nothing in a partition, so its bug ends only its request. The response may still be sent before
    /// the connection closes, and must not have records without their aborted transactions, for example.
    private void readGuarded(boolean watch) {
        try {
            readHere(watch);
        } catch (RuntimeException | Error bug) {
            for (Asked each : asked) {
                each.forgetFindings();
                each.error = Errors.NOT_LEADER_OR_FOLLOWER;
            }
            reading.failed(bug);
        }
    }

    private void readHere(boolean watch) {
        ArrayList<Asked> now = changed == null ? asked : changed;
        changed = null;
        int left = reading.terms().maxBytes();
        for (Asked each : now) each.forgetFindings();
        if (now != asked) for (Asked each : asked) left -= each.recordBytes();
        boolean first = left == reading.terms().maxBytes();
        // It keeps that right when it is read again. Otherwise a large batch would lose to small ones in every fetch.
        if (now != asked && now.remove(front)) {
            now.add(0, front);
            first = true;
        }
        int abortedCount = 0;
        long foundBytes = 0;
        for (Asked each : now) {
            lookUp(each, Math.max(0, left), first);
            if (each.abortedCount() > 0) limitAborted(each, abortedCount, first);
            abortedCount += each.abortedCount();
            if (!each.awaitsTier) foundBytes += each.recordBytes();
            holdsUpDeletion |= each.holdsUpDeletion;
            // No more is loaded from the disk than a response can hold.
            left = Math.max(0, left - each.recordBytes() - each.loadingBytes);
            if (first && (each.hasRecords() || each.loadingBytes > 0)) {
                front = each;
                first = false;
            }
        }
        // A fetch that has found enough is about to be answered, and needs no news.
        if (watch && watches == null && !gone && foundBytes < reading.terms().minBytes()) watchAll();
    }

    /// Records are sent from their files, but the list of their aborted transactions takes memory. If that is short,
    /// the consumer gets fewer records.
    private void limitAborted(Asked one, int countBefore, boolean first) {
        int portion = shard.loop().memoryShares().responses().portionBytes();
        int room = Math.max(0, Math.max(ABORTED_FEW, portion / ABORTED_BYTES) / reading.partCount() - countBefore);
        if (one.abortedCount() <= room) return;
        int bytes = (int) ((long) one.recordBytes() * room / one.abortedCount());
        one.releaseRecords();
        if (first) lookUp(one, bytes, true);
    }

    private void lookUp(Asked one, int left, boolean first) {
        try {
            Lookup.read(shard, one, reading.terms(), left, first);
        } catch (DiskFault fault) {
            one.forgetFindings();
            one.error = failed(Lookup.partition(shard, one), one.fetchOffset, fault);
        }
    }

    private short failed(Partition partition, long offset, DiskFault fault) {
        shard.broken(partition, fault);
        if (fault.kind() == DiskFault.Kind.ROTTEN) return shard.scrubbing().suspect(partition, offset);
        return Errors.KAFKA_STORAGE_ERROR;
    }

    private void watchAll() {
        watches = new ArrayList<>(asked.size());
        for (Asked each : asked) {
            Partition partition = Lookup.partition(shard, each);
            if (partition != null) watches.add(partition.watch(() -> reading.run(() -> news(each))));
        }
        changed = new ArrayList<>(2);
    }

    private void news(Asked one) {
        if (changed == null) changed = new ArrayList<>(2);
        if (!changed.contains(one)) changed.add(one);
        if (changed.size() > 1) return; // told already
        if (shard.loop() == reading.home()) reading.news();
        else reading.home().insist(reading.task(reading::news));
    }

    /// Nobody is to hear of news any more, nor of what is only about to be read.
    void leave() {
        if (shard.loop() == reading.home()) leaveHere();
        else if (reading.terms().mayWait()) shard.loop().insist(reading.task(this::leaveHere));
    }

    private void leaveHere() {
        gone = true;
        if (watches == null) return;
        for (Watch each : watches) each.leave();
        watches = null;
    }
}
