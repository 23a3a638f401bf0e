package moldau.console.api;

import java.util.function.Predicate;
import moldau.client.Received;
import moldau.registry.record.RecordDecoder;
import moldau.registry.record.Where;

/// What one page looks for, among records as they are shown to it: decoded. For one thread.
final class RecordSearch {
    private final RecordDecoder decoder;
    /// Null if all are wanted, and none has to be decoded to know it.
    private final Predicate<Received> wanted;

    RecordSearch(Cluster cluster, String where) {
        wanted = where.isBlank() ? null : Where.of(where);
        decoder = new RecordDecoder(cluster.schemas());
    }

    boolean wants(Received record) {
        return wanted == null || wanted.test(RecordDecoder.searchable(record, decoder.key(record),
                decoder.value(record)));
    }

    /// As JSON.
    String shown(Received record) {
        return Shown.json(record, decoder.key(record), decoder.value(record));
    }
}
