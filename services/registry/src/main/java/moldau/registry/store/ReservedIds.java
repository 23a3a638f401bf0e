package moldau.registry.store;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import moldau.records.subject.SubjectVersion;
import moldau.wire.batch.Batch;

/// Leaves the next ids to the registry that this one was copied or restored from.
///
/// That registry may have given out ids that were not copied before a failover or in a backup, and goes on giving them
/// out while applications move one at a time. Records name those ids. If they meant other schemas here, the records
/// would be misread. So this registry continues far above them, and an id that was not copied is unknown instead.
///
/// Two copies of one registry know nothing of each other, so each derives the size of its gap from its own identity.
public final class ReservedIds {
    /// The gap of reserved ids is between 1 and 17 parts in this many of the remaining ids, so that they never run out.
    /// One part is about a million ids at first.
    private static final int SHARES = 2048;
    private static final int EXTRA_SHARES_MAX = 16;
    /// A special key in the map of highest ids. Its value is the leader epoch of the last mirror promotion that ids
    /// were reserved for. It cannot clash with a context, whose name begins with a dot.
    private static final String PROMOTION = "promotion";
    /// A special key in the map of highest ids. Its value applies to every context, including those that the other
    /// registry has yet to create.
    private static final String ALL_CONTEXTS = "all";

    /// A hash of this copy's id, from 0 to 1, which determines the size of its gap.
    private final double spread;

    /// @param copyId the id of the copy's cluster, or of its `_schemas`
    public ReservedIds(String copyId) {
        long hash = UUID.nameUUIDFromBytes(copyId.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
        this.spread = (double) (hash & Integer.MAX_VALUE) / Integer.MAX_VALUE;
    }

    /// Returns the highest id of a context that is given out or reserved; 0 if none is.
    public static int highest(Subjects now, String context) {
        return Math.max(now.highestIds().getOrDefault(context, 0), now.highestIds().getOrDefault(ALL_CONTEXTS, 0));
    }

    /// Returns the record that reserves the ids after an imported one; none if they are reserved.
    public List<SchemaRecord> after(Subjects now, SubjectVersion imported) {
        var ids = new TreeMap<>(now.highestIds());
        ids.merge(imported.context(), above(imported.id()), Math::max);
        ids.merge(ALL_CONTEXTS, above(0), Math::max);
        return ids.equals(now.highestIds()) ? List.of() : List.of(SchemaRecord.highestIds(ids));
    }

    /// Returns the record that reserves the ids after those of a promoted `_schemas`; none if they are reserved.
    ///
    /// @param epoch the first leader epoch after the promotion; -1 if there was none
    List<SchemaRecord> afterPromotion(Subjects now, int epoch) {
        if (epoch <= now.highestIds().getOrDefault(PROMOTION, -1)) return List.of();
        Map<String, Integer> ids = aboveAll(now);
        ids.put(PROMOTION, epoch);
        return List.of(SchemaRecord.highestIds(ids));
    }

    /// Returns the record that reserves the first ids, for a cluster that has mirrored records but not their schemas.
    List<SchemaRecord> beforeFirst() {
        return List.of(SchemaRecord.highestIds(aboveAll(Subjects.NONE)));
    }

    /// Returns the batch that reserves the ids after those of a restored `_schemas`.
    ///
    /// @param restored gives the topic's batches, and then null
    public Batch afterRestore(Supplier<Batch> restored, long wallMs) {
        var records = new ArrayList<SchemaRecord>();
        for (Batch each; (each = restored.get()) != null;) SchemaLog.addRecords(each, 0, records);
        SchemaRecord reservation = SchemaRecord.highestIds(aboveAll(Subjects.NONE.with(records)));
        return new Batch().wrap(SchemaLog.batch(List.of(reservation), wallMs));
    }

    private Map<String, Integer> aboveAll(Subjects now) {
        var ids = new TreeMap<>(now.highestIds());
        ids.putIfAbsent(ALL_CONTEXTS, 0);
        ids.replaceAll((context, id) -> context.equals(PROMOTION) ? id : above(highest(now, context)));
        return ids;
    }

    private int above(int id) {
        return id + (int) ((1 + spread * EXTRA_SHARES_MAX) * ((double) Integer.MAX_VALUE - id) / SHARES);
    }
}
