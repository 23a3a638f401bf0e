package moldau.proxy;

import java.io.ByteArrayOutputStream;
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
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// Writes a record as one line of JSON. For one thread.
final class RecordJson implements LazyRecord.Parts {
    private static final JsonFactory JSON = new JsonFactory();
    /// The JSON is held in a buffer that doubles, and then in an array of its own size.
    private static final int OUTPUT_COPIES = 3;

    private final EmbeddedFormat format;
    private final MemoryMeter meter;
    private final RecordDecoder decoder;
    private final LatestSchemas latest;

    /// @param format null to choose the best format for each key and value, and to name it if it is not JSON
    /// @param meter is charged for the memory that decoding and writing a record need
    RecordJson(ProxyCall call, EmbeddedFormat format, JsonSpelling spelling, MemoryMeter meter) {
        this.format = format;
        this.meter = meter;
        this.decoder = new RecordDecoder(call.caller().schemas(), spelling, meter);
        this.latest = LatestSchemas.current(call.caller().schemas());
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
        var out = new ByteArrayOutputStream() {
            @Override
            public void write(byte[] bytes, int from, int count) {
                meter.need((long) count * OUTPUT_COPIES);
                super.write(bytes, from, count);
            }
        };
        // The generator is not closed after a failure, because closing it would write more output.
        JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), out);
        json.writeStartObject().writeStringProperty("topic", record.topic())
                .writeNumberProperty("partition", record.partition())
                .writeNumberProperty("offset", record.offset())
                .writeNumberProperty("timestamp", record.timestampMs());
        if (deliveries > 0) json.writeNumberProperty("delivery_count", deliveries);
        if (error != null) json.writeStringProperty("error", error);
        part(json, record, true, wanted);
        part(json, record, false, wanted);
        if (!record.headers().isEmpty()) headers(json, record.headers());
        json.writeEndObject().close();
        return out.toByteArray();
    }

    private void part(JsonGenerator json, Received record, boolean isKey, EmbeddedFormat wanted) {
        String name = isKey ? "key" : "value";
        byte[] bytes = isKey ? record.key() : record.value();
        json.writeName(name);
        if (bytes == null) {
            json.writeNull();
            return;
        }
        boolean decodes = wanted == null || wanted.schemaType != null;
        Decoded decoded = !decodes ? null : answered(isKey ? decoder.key(record) : decoder.value(record));
        if (decoded instanceof Decoded.Text text) {
            if (text.plan() != null && text.plan().writer().isString()) json.writeString(text.text());
            else json.writeRawValue(text.text());
            return;
        }
        EmbeddedFormat used = wanted != null ? wanted : bestFormat(bytes);
        if (used == EmbeddedFormat.BINARY) {
            json.writeString(Base64.getEncoder().encodeToString(bytes));
        } else if (used == EmbeddedFormat.TEXT && (wanted == null || Utf8Text.isValid(bytes))) {
            json.writeString(new String(bytes, StandardCharsets.UTF_8));
        } else if (used == EmbeddedFormat.JSON && (wanted == null || Utf8Text.isValid(bytes) && isJson(bytes))) {
            // In valid JSON a line break can only stand between tokens.
            json.writeRawValue(new String(bytes, StandardCharsets.UTF_8).replace('\n', ' ').replace('\r', ' '));
        } else {
            throw new ProxyError(ProxyError.WRONG_FORMAT, "the " + name + " at offset " + record.offset() + " of "
                    + record.topic() + "-" + record.partition() + " does not have the format " + used.label()
                    + (decoded instanceof Decoded.Undecodable it ? " (" + it.why() + ")" : "")
                    + "; read it as binary, or seek past it");
        }
        if (wanted == null && used != EmbeddedFormat.JSON) json.writeStringProperty(name + "_format", used.label());
    }

    /// A record must not turn into Base64 only because the registry is unavailable for a moment.
    private static Decoded answered(Decoded decoded) {
        if (decoded instanceof Decoded.Unanswered it && it.why().status() >= 500) throw it.why();
        return decoded instanceof Decoded.Unanswered it ? new Decoded.Undecodable(it.why().getMessage()) : decoded;
    }

    private static EmbeddedFormat bestFormat(byte[] bytes) {
        if (bytes.length > 0 && bytes[0] == 0 || !Utf8Text.isValid(bytes)) return EmbeddedFormat.BINARY;
        return isJson(bytes) ? EmbeddedFormat.JSON : EmbeddedFormat.TEXT;
    }

    private static boolean isJson(byte[] bytes) {
        try {
            JsonSlice.of(bytes);
            return true;
        } catch (ProxyError e) {
            return false;
        }
    }

    private static void headers(JsonGenerator json, List<Header> headers) {
        json.writeArrayPropertyStart("headers");
        for (Header each : headers) {
            ByteBuffer encoded = each.value() == null ? null : Base64.getEncoder().encode(each.value().duplicate());
            json.writeStartObject().writeStringProperty("key", each.key())
                    .writeStringProperty("value", encoded == null ? null
                            : StandardCharsets.US_ASCII.decode(encoded).toString()).writeEndObject();
        }
        json.writeEndArray();
    }
}
