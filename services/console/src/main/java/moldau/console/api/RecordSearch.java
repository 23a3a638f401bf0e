package moldau.console.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.client.Received;
import moldau.http.Call;
import moldau.http.RecordReader;
import moldau.http.RecordReader.Read;
import moldau.http.RecordTooLarge;
import moldau.records.condition.LikelyKeys;
import moldau.records.condition.SearchBounds;
import moldau.records.condition.UnreadRecords;
import moldau.records.condition.Where;
import moldau.records.format.JsonSpelling;
import moldau.records.json.FieldSelection;
import moldau.records.key.KeyPartitioner;
import moldau.records.subject.RegistryError;
import moldau.records.value.Decoded;
import moldau.records.value.LatestSchemas;
import moldau.records.value.LazyRecord;
import moldau.records.value.ReadAs;
import moldau.records.value.RecordDecoder;
import moldau.records.value.RecordFields;
import moldau.registry.rest.RegistryClient;

/// Decodes records and matches them against the filter of one search. Not thread-safe.
final class RecordSearch implements LazyRecord.Parts {
    /// A request's filter condition, and the formats in which keys and values are decoded.
    record Terms(String where, ReadAs keyAs, ReadAs valueAs) {
        static Terms of(Call call) {
            return new Terms(call.query("where", ""), ReadAs.of(call.query("keyAs", "auto")),
                    ReadAs.of(call.query("valueAs", "auto")));
        }
    }

    private final RecordReader reader;
    private final RecordDecoder decoder;
    private final LatestSchemas latest;
    private final Where wanted;
    /// Whether the filter is empty, so that records match without being decoded.
    private final boolean wantsAll;
    /// Why a record could not be decoded; null if the registry has always answered.
    private RegistryError unanswered;
    private final LikelyKeys likelyKeys;
    /// The bytes that the wanted keys probably have; null until a key has shown how the topic's keys are encoded.
    private List<byte[]> likelyBytes;
    /// Whether the current record is among the undecoded ones already.
    private boolean isCounted;
    private long undecodedCount;
    private String firstUndecoded;
    private long tooLargeCount;
    private String firstTooLarge;

    /// @param reader is charged for the memory that decoding its records takes
    RecordSearch(RegistryClient registry, RecordReader reader, Terms terms) {
        // A local registry has its schemas in memory anyway. A snapshot of another would take megabytes per search.
        RegistryClient schemas = registry.isLocal() ? registry.forDecoding() : registry;
        this.reader = reader;
        wanted = Where.parse(terms.where);
        likelyKeys = wanted.likelyKeys();
        wantsAll = terms.where.isBlank();
        decoder = new RecordDecoder(schemas, JsonSpelling.PLAIN, reader::need).readAs(terms.keyAs, terms.valueAs);
        latest = LatestSchemas.current(schemas);
    }

    /// Whether a record matches the filter. If its schema is unavailable, it is matched undecoded, which [#remarks]
    /// reports. A record that is too large is not searched, which [#leftOut] reports.
    boolean wants(Read read) {
        try {
            return wantsAll || wanted.matches(lazy(read.whole()));
        } catch (RecordTooLarge _) {
            leaveOut(read.record());
            return false;
        }
    }

    /// Notes a record that is too large for this node.
    void leaveOut(Received record) {
        if (tooLargeCount++ == 0) firstTooLarge = "partition " + record.partition() + ", offset " + record.offset();
    }

    /// Returns the decoded record, or null if it does not match the filter. Unlike [#wants], this fails without the
    /// schema, because a chart or an export would otherwise be silently wrong.
    ///
    /// @throws RegistryError if the registry does not return the record's schema
    RecordFields found(Received record) {
        unanswered = null;
        LazyRecord lazy = lazy(record);
        RecordFields fields = wanted.matches(lazy) ? lazy.whole() : null;
        if (unanswered != null) throw unanswered;
        return fields;
    }

    /// The record, decoded as far as that is possible now.
    RecordFields fields(Received record) {
        return lazy(record).whole();
    }

    private LazyRecord lazy(Received record) {
        isCounted = false;
        return new LazyRecord(record, this, decoder);
    }

    @Override
    public Decoded key(Received record) {
        Decoded key = decoder.key(record);
        if (likelyBytes == null && record.key() != null) likelyBytes = likelyKeys.encodedLike(record.key(), key);
        // A binary number as a key can look like a schema id, so for keys only the registry's server errors count, and
        // a missing permission is ignored.
        if (key instanceof Decoded.Unanswered it && it.why().status() >= 500) unanswered = it.why();
        if (decoder.keyAs() != ReadAs.AUTO) countIfUndecodable(record, key);
        return key;
    }

    @Override
    public Decoded value(Received record, FieldSelection fields) {
        Decoded value = decoder.valueBy(latest, record, fields);
        if (value instanceof Decoded.Unanswered it) unanswered = it.why();
        countIfUndecodable(record, value);
        return value;
    }

    private void countIfUndecodable(Received record, Decoded part) {
        if (isCounted || !(part instanceof Decoded.Undecodable(String why))) return;
        isCounted = true;
        if (undecodedCount++ == 0) {
            firstUndecoded = "partition " + record.partition() + ", offset " + record.offset() + ": " + why;
        }
    }

    SearchBounds bounds() {
        return wanted.bounds();
    }

    /// The partitions in which the usual producers put the wanted keys; empty if that is not known, or not yet.
    Set<Integer> likelyPartitions(int partitionCount) {
        if (likelyBytes == null) return Set.of();
        return likelyBytes.stream().flatMap(key -> Stream.of(KeyPartitioner.values())
                .map(each -> each.partition(key, partitionCount))).collect(Collectors.toSet());
    }

    boolean wantsAll() {
        return wantsAll;
    }

    /// See [Where#remarks].
    String remarks() {
        return unanswered == null || wantsAll ? wanted.remarks()
                : "records could not be decoded (" + unanswered.getMessage() + ")";
    }

    /// See [Where#isMistaken].
    boolean isMistaken() {
        return wanted.isMistaken();
    }

    /// A sentence about the records that were too large to look at; null if there were none.
    String leftOut() {
        if (tooLargeCount == 0) return null;
        String sentence = tooLargeCount == 1 ? "%,d record is too large for this node's heap and was left out: %s."
                : "%,d records are too large for this node's heap and were left out, such as %s.";
        return String.format(Locale.ROOT, sentence, tooLargeCount, firstTooLarge);
    }

    /// The records in which the filter, or whoever reads the found records, could not look for a field.
    UnreadRecords unread() {
        return wanted.unread();
    }

    /// Sentences about the records whose fields a search could not see; null if there were none.
    String undecoded() {
        var sentences = new ArrayList<String>();
        if (undecodedCount > 0) {
            String text = undecodedCount == 1 ? "%,d record could not be decoded and was taken as it is stored (%s)."
                    : "%,d records could not be decoded and were taken as they are stored (such as %s).";
            sentences.add(String.format(Locale.ROOT, text, undecodedCount, firstUndecoded));
        }
        if (unread().count() > undecodedCount) sentences.add(sentence(unread().remark()));
        return sentences.isEmpty() ? null : String.join(" ", sentences);
    }

    private static String sentence(String clause) {
        return Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + ".";
    }

    /// Returns the record as JSON for the page.
    String shown(Read read) {
        try {
            Received record = read.whole();
            reader.need(RecordDisplay.bytesNeeded(record));
            return RecordDisplay.json(record, read.isTransactional(), decoder.key(record), decoder.value(record));
        } catch (RecordTooLarge _) {
            return RecordDisplay.tooLarge(read);
        }
    }
}
