package moldau.replay;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/// Records of the replayed topic, each with a topic that it goes to. Neighbouring offsets share a bitmap.
final class RecordSet {
    private static final int PAGE_OFFSETS = 1_024;
    private static final int PAGE_HEAP_BYTES = 300;

    record Member(String target, int partition, long offset) {
        private Member page() {
            return new Member(target, partition, offset - bit());
        }

        private int bit() {
            return (int) (offset % PAGE_OFFSETS);
        }
    }

    private final Map<Member, BitSet> pages = new HashMap<>();
    private final LongConsumer memory;

    /// @param memory is told the bytes by which the set grows
    RecordSet(LongConsumer memory) {
        this.memory = memory;
    }

    void add(Member member) {
        pages.computeIfAbsent(member.page(), _ -> {
            memory.accept(PAGE_HEAP_BYTES);
            return new BitSet();
        }).set(member.bit());
    }

    boolean contains(Member member) {
        BitSet page = pages.get(member.page());
        return page != null && page.get(member.bit());
    }
}
