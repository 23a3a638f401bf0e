package moldau.proxy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import moldau.base.Utf8Text;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.records.format.JsonSpelling;
import moldau.records.json.FieldSelection;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;
import moldau.records.subject.RegistryError;
import moldau.records.value.Decoded;
import moldau.records.value.LatestSchemas;
import moldau.records.value.LazyRecord;
import moldau.records.value.RecordDecoder;
import moldau.wire.batch.Header;
import tools.jackson.core.JsonGenerator;

/// Writes a record as one line of JSON. For one thread.
final class RecordJson implements LazyRecord.Parts {
    private static final byte[] OFFSET = ascii(",\"offset\":");
    private static final byte[] TIMESTAMP = ascii(",\"timestamp\":");
    private static final byte[] DELIVERIES = ascii(",\"delivery_count\":");
    private static final byte[] ERROR = ascii(",\"error\":");
    private static final byte[] KEY = ascii(",\"key\":");
    private static final byte[] VALUE = ascii(",\"value\":");
    private static final byte[] KEY_FORMAT = ascii(",\"key_format\":");
    private static final byte[] VALUE_FORMAT = ascii(",\"value_format\":");
    private static final byte[] HEADERS = ascii(",\"headers\":");
    private static final byte[] NULL = ascii("null");

    private final EmbeddedFormat format;
    private final MemoryMeter meter;
    private final RecordDecoder decoder;
    private final LatestSchemas latest;
    private final JsonLine line;
    /// The topic of the record before, and how the lines of its records begin.
    private String topic;
    private byte[] opening;

    /// @param format null to choose the best format for each key and value, and to name it if it is not JSON
    /// @param meter is charged for the memory that decoding and writing a record need
    RecordJson(ProxyCall call, EmbeddedFormat format, JsonSpelling spelling, MemoryMeter meter) {
        this.format = format;
        this.meter = meter;
        this.decoder = new RecordDecoder(call.caller().schemas(), spelling, meter);
        this.latest = LatestSchemas.current(call.caller().schemas());
        this.line = new JsonLine(meter);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /// The format that the query of a plain read asks for; null for none.
    static EmbeddedFormat queriedFormat(ProxyCall call) {
        String name = call.http().query("format", null);
        return name == null ? null : EmbeddedFormat.named(name, ProxyError.BAD_REQUEST);
    }

    /// The record as a `where` filter is evaluated on it.
    LazyRecord searchable(Received record) {
        return new LazyRecord(record, this, decoder);
    }

    @Override
    public Decoded key(Received record) {
        return answered(decoder.key(record));
    }

    @Override
    public Decoded value(Received record, FieldSelection wanted) {
        return answered(decoder.valueBy(latest, record, wanted));
    }

    /// Stands for a record whose content cannot be sent. It has neither key nor value, so nobody takes it for a
    /// tombstone.
    ///
    /// @param timestampMs -1 if it is not known
    static byte[] withoutContent(TopicPartition partition, long offset, long timestampMs, int deliveries, String why) {
        return PlainJson.write(PlainJson.object("topic", partition.topic(), "partition", partition.partition(),
                "offset", offset, "timestamp", timestampMs < 0 ? null : timestampMs,
                "delivery_count", deliveries > 0 ? deliveries : null, "error", why)).getBytes(StandardCharsets.UTF_8);
    }

    /// @param deliveries how often a queue has delivered the record; 0 if it does not come from a queue
    /// @throws ProxyError if the record does not have the format that was asked for
    byte[] of(Received record, int deliveries) {
        return write(record, deliveries, format, null);
    }

    /// Works like [#of], but falls back to Base64 with an error message. Failing the request would cost all its records
    /// a delivery attempt, until the share group discards them unprocessed.
    byte[] ofJob(Received record, int deliveries) {
        try {
            return of(record, deliveries);
        } catch (ProxyError | RegistryError e) {
            return write(record, deliveries, EmbeddedFormat.BINARY, e.getMessage());
        }
    }

    private byte[] write(Received record, int deliveries, EmbeddedFormat wanted, String error) {
        if (!record.topic().equals(topic)) {
            topic = record.topic();
            opening = ("{\"topic\":" + PlainJson.write(topic) + ",\"partition\":").getBytes(StandardCharsets.UTF_8);
        }
        line.begin().raw(opening).number(record.partition()).raw(OFFSET).number(record.offset())
                .raw(TIMESTAMP).number(record.timestampMs());
        if (deliveries > 0) line.raw(DELIVERIES).number(deliveries);
        if (error != null) line.raw(ERROR).generated(json -> json.writeString(error));
        if (record.key() == null) line.raw(KEY).raw(NULL);
        else part(record, true, wanted);
        if (record.value() == null) line.raw(VALUE).raw(NULL);
        else part(record, false, wanted);
        if (!record.headers().isEmpty()) line.raw(HEADERS).generated(json -> headers(json, record.headers()));
        line.write('}');
        return line.end();
    }

    private void part(Received record, boolean isKey, EmbeddedFormat wanted) {
        line.raw(isKey ? KEY : VALUE);
        boolean decodes = wanted == null || wanted.schemaType != null;
        Decoded decoded = !decodes ? null : answered(isKey ? decoder.key(record) : decoder.value(record));
        if (decoded instanceof Decoded.Text text) {
            boolean isString = text.plan() != null && text.plan().writer().isString();
            if (isString) line.generated(json -> json.writeString(text.text()));
            else line.raw(text.text().getBytes(StandardCharsets.UTF_8));
            return;
        }
        byte[] bytes = isKey ? record.key() : record.value();
        if (wanted == null) {
            EmbeddedFormat used = appendInBestFormat(bytes);
            if (used == EmbeddedFormat.JSON) return;
            line.raw(isKey ? KEY_FORMAT : VALUE_FORMAT).generated(json -> json.writeString(used.label()));
        } else if (!append(bytes, wanted)) {
            throw new ProxyError(ProxyError.WRONG_FORMAT, "the " + (isKey ? "key" : "value") + " at offset "
                    + record.offset() + " of " + record.topic() + "-" + record.partition()
                    + " does not have the format " + wanted.label()
                    + (decoded instanceof Decoded.Undecodable it ? " (" + it.why() + ")" : "")
                    + "; read it as binary, or seek past it");
        }
    }

    private EmbeddedFormat appendInBestFormat(byte[] bytes) {
        if (append(bytes, EmbeddedFormat.JSON)) return EmbeddedFormat.JSON;
        boolean mayNameSchema = bytes.length > 0 && bytes[0] == 0;
        if (!mayNameSchema && append(bytes, EmbeddedFormat.TEXT)) return EmbeddedFormat.TEXT;
        append(bytes, EmbeddedFormat.BINARY);
        return EmbeddedFormat.BINARY;
    }

    /// @return false, with nothing appended, if the bytes do not have this format
    private boolean append(byte[] bytes, EmbeddedFormat as) {
        if (as == EmbeddedFormat.JSON) return appendJson(bytes);
        if (as == EmbeddedFormat.BINARY) line.generated(json -> json.writeBinary(bytes));
        else if (as != EmbeddedFormat.TEXT || !Utf8Text.isValid(bytes)) return false;
        else line.generated(json -> json.writeUTF8String(bytes, 0, bytes.length));
        return true;
    }

    private boolean appendJson(byte[] bytes) {
        var scanner = new JsonScanner(bytes);
        if (!scanner.isOneValue() || !Utf8Text.isValid(bytes)) return false;
        line.raw(scanner.line() == 1 ? bytes : inOneLine(bytes));
        return true;
    }

    /// In valid JSON a line break can only stand between tokens.
    private static byte[] inOneLine(byte[] json) {
        byte[] line = json.clone();
        for (int at = 0; at < line.length; at++) if (line[at] == '\n' || line[at] == '\r') line[at] = ' ';
        return line;
    }

    /// A record must not turn into Base64 only because the registry is unavailable for a moment.
    private static Decoded answered(Decoded decoded) {
        if (decoded instanceof Decoded.Unanswered it && it.why().status() >= 500) throw it.why();
        return decoded instanceof Decoded.Unanswered it ? new Decoded.Undecodable(it.why().getMessage()) : decoded;
    }

    private static void headers(JsonGenerator json, List<Header> headers) {
        json.writeStartArray();
        for (Header each : headers) {
            ByteBuffer encoded = each.value() == null ? null : Base64.getEncoder().encode(each.value().duplicate());
            json.writeStartObject().writeStringProperty("key", each.key())
                    .writeStringProperty("value", encoded == null ? null
                            : StandardCharsets.US_ASCII.decode(encoded).toString()).writeEndObject();
        }
        json.writeEndArray();
    }
}
