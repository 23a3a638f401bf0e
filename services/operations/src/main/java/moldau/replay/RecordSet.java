package moldau.replay;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;

/// Records of the replayed topic, each with a topic that it goes to. Neighbouring offsets share a bitmap.
final class RecordSet {
    private static final int PAGE_OFFSETS = 1_024;
    private static final int PAGE_HEAP_BYTES = 300;

    record Member(String target, int partition, long offset) {
        private Member page() {
            return new Member(target, partition, offset - bit());
        }

        private boolean isIn(Member page) {
            return offset - bit() == page.offset && partition == page.partition && Objects.equals(target, page.target);
        }

        private int bit() {
            return (int) (offset % PAGE_OFFSETS);
        }
    }

    private final Map<Member, BitSet> pages = new HashMap<>();
    private final LongConsumer memory;
    /// The page that was used last, since records come in the order of their offsets. Its bits are null if it has none.
    private Member lastPage;
    private BitSet lastBits;

    /// @param memory is told the bytes by which the set grows
    RecordSet(LongConsumer memory) {
        this.memory = memory;
    }

    void add(Member member) {
        bitsToChange(member).set(member.bit());
    }

    void addAll(RecordRuns records) {
        for (RecordRuns.Run each : byPage(records)) {
            bitsToChange(each.first()).set(each.first().bit(), each.first().bit() + each.count());
        }
    }

    boolean containsAny(RecordRuns records) {
        for (RecordRuns.Run each : byPage(records)) {
            int from = each.first().bit();
            int next = bitsOf(each.first()) instanceof BitSet bits ? bits.nextSetBit(from) : -1;
            if (next >= 0 && next < from + each.count()) return true;
        }
        return false;
    }

    /// Cuts the runs where pages end.
    private static List<RecordRuns.Run> byPage(RecordRuns records) {
        var pieces = new ArrayList<RecordRuns.Run>();
        for (RecordRuns.Run run : records.runs()) {
            for (int done = 0; done < run.count(); done += pieces.getLast().count()) {
                Member first = run.at(done);
                pieces.add(new RecordRuns.Run(first, Math.min(run.count() - done, PAGE_OFFSETS - first.bit())));
            }
        }
        return pieces;
    }

    boolean contains(Member member) {
        return bitsOf(member) instanceof BitSet bits && bits.get(member.bit());
    }

    private BitSet bitsToChange(Member member) {
        if (bitsOf(member) == null) {
            memory.accept(PAGE_HEAP_BYTES);
            lastBits = new BitSet(PAGE_OFFSETS);
            pages.put(lastPage, lastBits);
        }
        return lastBits;
    }

    /// Returns null if the member's page is empty.
    private BitSet bitsOf(Member member) {
        if (lastPage == null || !member.isIn(lastPage)) {
            lastPage = member.page();
            lastBits = pages.get(lastPage);
        }
        return lastBits;
    }
}
