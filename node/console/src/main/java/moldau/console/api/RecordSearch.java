package moldau.console.api;

import moldau.client.Received;
import moldau.registry.record.RecordDecoder;
import moldau.registry.record.RecordFields;
import moldau.registry.record.Where;

/// What one page looks for, among records as they are shown to it: decoded. For one thread.
final class RecordSearch {
    private final RecordDecoder decoder;
    private final Where wanted;
    /// Whether all are wanted, so that none has to be decoded to know it.
    private final boolean wantsAll;

    RecordSearch(Cluster cluster, String where) {
        wanted = Where.parse(where);
        wantsAll = where.isBlank();
        decoder = new RecordDecoder(cluster.schemas());
    }

    boolean wants(Received record) {
        return wantsAll || found(record) != null;
    }

    /// The decoded record; null if it is not wanted.
    RecordFields found(Received record) {
        RecordFields fields = decoder.fields(record);
        return wanted.matches(fields) ? fields : null;
    }

    /// See [Where#remarks].
    String remarks() {
        return wanted.remarks();
    }

    /// As JSON.
    String shown(RecordOutcomes.Written written) {
        Received record = written.record();
        return Shown.json(record, written.isTransactional(), decoder.key(record), decoder.value(record));
    }
}
