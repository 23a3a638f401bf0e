package moldau.registry.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import moldau.wire.batch.Batch;

/// Leaves the next ids to the registry that this one was copied or restored from.
///
/// That registry may have given out ids that were not copied before a failover or in a backup, and goes on giving them
/// out while applications move one at a time. Records name those ids. If they meant other schemas here, the records
/// would be misread. So this registry continues far above them, and an id that was not copied is unknown instead.
public final class ReservedIds {
    private static final int GAP = 10_000;
    /// Among the highest ids, this names the leader epoch of the last promotion that ids were reserved for. No context
    /// has this name, because all begin with a dot.
    private static final String PROMOTION = "promotion";

    private ReservedIds() {}

    /// Returns the record that reserves the ids after an imported one; none if they are reserved.
    public static List<SchemaRecord> after(Subjects now, SubjectVersion imported) {
        var ids = new TreeMap<>(now.highestIds());
        ids.merge(imported.context(), above(imported.id()), Math::max);
        return ids.equals(now.highestIds()) ? List.of() : List.of(SchemaRecord.highestIds(ids));
    }

    /// Returns the record that reserves the ids after those of a promoted `_schemas`; none if they are reserved.
    ///
    /// @param epoch the first leader epoch after the promotion; -1 if there was none
    static List<SchemaRecord> afterPromotion(Subjects now, int epoch) {
        if (epoch <= now.highestIds().getOrDefault(PROMOTION, -1)) return List.of();
        Map<String, Integer> ids = aboveAll(now);
        ids.put(PROMOTION, epoch);
        return List.of(SchemaRecord.highestIds(ids));
    }

    /// Returns the batch that reserves the ids after those of a restored `_schemas`; null if it has none.
    ///
    /// @param restored gives the topic's batches, and then null
    public static Batch afterRestore(Supplier<Batch> restored, long wallMs) {
        var records = new ArrayList<SchemaRecord>();
        for (Batch each; (each = restored.get()) != null;) SchemaLog.addRecords(each, 0, records);
        Map<String, Integer> ids = aboveAll(Subjects.NONE.with(records));
        return ids.isEmpty() ? null : new Batch().wrap(SchemaLog.batch(List.of(SchemaRecord.highestIds(ids)), wallMs));
    }

    private static Map<String, Integer> aboveAll(Subjects now) {
        var ids = new TreeMap<>(now.highestIds());
        ids.replaceAll((context, id) -> context.equals(PROMOTION) ? id : above(id));
        return ids;
    }

    /// The last ids are not given away.
    private static int above(int id) {
        return id > Integer.MAX_VALUE - 2 * GAP ? id : id + GAP;
    }
}
