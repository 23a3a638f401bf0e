package moldau.console.api;

import moldau.client.Received;
import moldau.http.CallerClients;
import moldau.registry.record.Decoded;
import moldau.registry.record.RecordDecoder;
import moldau.registry.record.RecordFields;
import moldau.registry.record.Where;
import moldau.registry.rule.RegistryError;

/// What one page looks for, among records as they are shown to it: decoded. For one thread.
final class RecordSearch {
    private final RecordDecoder decoder;
    private final Where wanted;
    /// Whether all are wanted, so that none has to be decoded to know it.
    private final boolean wantsAll;
    /// Why a record could not be decoded; null if the registry has always answered.
    private RegistryError unanswered;

    RecordSearch(CallerClients cluster, String where) {
        wanted = Where.parse(where);
        wantsAll = where.isBlank();
        decoder = new RecordDecoder(cluster.schemas());
    }

    /// A record whose schema cannot be had is searched as it is stored, and [#remarks] says so.
    boolean wants(Received record) {
        return wantsAll || wanted.matches(fields(record));
    }

    /// The decoded record, for figures and files, which would look right without its fields; null if it is not wanted.
    ///
    /// @throws RegistryError if the registry does not give the record's schema
    RecordFields found(Received record) {
        unanswered = null;
        RecordFields fields = fields(record);
        if (unanswered != null) throw unanswered;
        return wanted.matches(fields) ? fields : null;
    }

    /// The record, decoded as far as that is possible now.
    RecordFields fields(Received record) {
        Decoded key = decoder.key(record);
        Decoded value = decoder.value(record);
        // A binary number as a key looks as if it named a schema, so a missing permission for keys is ignored.
        if (key instanceof Decoded.Unanswered it && it.why().status() >= 500) unanswered = it.why();
        if (value instanceof Decoded.Unanswered it) unanswered = it.why();
        return new RecordFields(RecordDecoder.searchable(record, key, value));
    }

    boolean wantsAll() {
        return wantsAll;
    }

    /// See [Where#remarks].
    String remarks() {
        return unanswered == null || wantsAll ? wanted.remarks()
                : "records could not be decoded (" + unanswered.getMessage() + ")";
    }

    /// As JSON.
    String shown(RecordOutcomes.Written written) {
        Received record = written.record();
        return Shown.json(record, written.isTransactional(), decoder.key(record), decoder.value(record));
    }
}
