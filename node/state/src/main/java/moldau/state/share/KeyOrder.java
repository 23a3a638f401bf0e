package moldau.state.share;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/// For each key, the records of a share partition that members may still get or hold. Only the first has its turn.
final class KeyOrder {
    private final Map<Long, TreeSet<Long>> offsets = new HashMap<>();

    void add(OffsetRun record, long key) {
        assert record.size() == 1 && !record.isKeyKnown : record.batch();
        record.isKeyKnown = true;
        record.key = key;
        if (key != RecordTraits.NO_KEY) offsets.computeIfAbsent(key, _ -> new TreeSet<>()).add(record.first);
    }

    void remove(OffsetRun record) {
        if (record.key != RecordTraits.NO_KEY) {
            TreeSet<Long> ofKey = offsets.get(record.key);
            ofKey.remove(record.first);
            if (ofKey.isEmpty()) offsets.remove(record.key);
        }
        record.isKeyKnown = false;
        record.key = RecordTraits.NO_KEY;
    }

    boolean hasTurn(OffsetRun record) {
        return record.key == RecordTraits.NO_KEY || offsets.get(record.key).first() == record.first;
    }
}
