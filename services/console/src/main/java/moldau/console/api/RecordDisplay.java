package moldau.console.api;

import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import moldau.client.Received;
import moldau.http.RecordReader.Read;
import moldau.records.json.PlainJson;
import moldau.records.value.ByteText;
import moldau.records.value.Decoded;
import moldau.records.value.RecordDecoder;
import moldau.replay.DeadLetter;
import moldau.wire.batch.Header;
import tools.jackson.core.JsonGenerator;

/// How a record is shown: decoded where it can be, as text where it is text, else in hexadecimal.
final class RecordDisplay {
    /// Longer keys and values are truncated for display, and marked as truncated.
    private static final int BYTES_MAX = 64 << 10;
    private static final HexFormat HEX = HexFormat.ofDelimiter(" ");

    private RecordDisplay() {}

    /// Renders a record as JSON. Offsets and timestamps are strings, because they can exceed the precision of
    /// JavaScript's numbers; the numeric `at` may be rounded.
    ///
    /// @param key null if there was nothing to decode, and likewise `value`
    static String json(Received record, boolean isTransactional, Decoded key, Decoded value) {
        var text = new StringWriter();
        try (JsonGenerator json = PlainJson.generator(text)) {
            json.writeStartObject();
            if (isTransactional) json.writeBooleanProperty("transactional", true);
            if (DeadLetter.of(record.headers()) != null) json.writeBooleanProperty("deadLetter", true);
            write(json, record, key, value);
            json.writeEndObject();
        }
        return text.toString();
    }

    /// Renders a placeholder for a record that is too large to show, with only its position, timestamp and size.
    static String tooLarge(Read read) {
        Received record = read.record();
        Map<String, Object> json = PlainJson.object("transactional", read.isTransactional() ? true : null,
                "tooLarge", true, "partition", record.partition(), "offset", Long.toString(record.offset()),
                "at", record.timestampMs(), "timestamp", Long.toString(record.timestampMs()), "size", read.size(),
                "headers", List.of());
        json.put("key", null);
        json.put("value", null);
        return PlainJson.write(json);
    }

    /// Returns the most memory that the text of [#json] takes. An escaped control character takes six characters.
    static long bytesNeeded(Received record) {
        long shown = Math.min(length(record.key()), BYTES_MAX) + Math.min(length(record.value()), BYTES_MAX);
        for (Header each : record.headers()) {
            shown += each.key().length() + (each.value() == null ? 0 : Math.min(each.value().remaining(), BYTES_MAX));
        }
        return 12 * shown;
    }

    static int size(Received record) {
        return length(record.key()) + length(record.value()) + record.headers().stream()
                .mapToInt(each -> each.key().getBytes(StandardCharsets.UTF_8).length
                        + (each.value() == null ? 0 : each.value().remaining())).sum();
    }

    private static void write(JsonGenerator json, Received record, Decoded key, Decoded value) {
        json.writeNumberProperty("partition", record.partition());
        json.writeStringProperty("offset", Long.toString(record.offset()));
        json.writeNumberProperty("at", record.timestampMs());
        json.writeStringProperty("timestamp", Long.toString(record.timestampMs()));
        Received readable = RecordDecoder.readable(record, key, value);
        bytes(json, "key", readable.key(), key);
        bytes(json, "value", readable.value(), value);
        how(json, "keyAs", key);
        how(json, "valueAs", value);
        json.writeNumberProperty("size", size(record));
        json.writeArrayPropertyStart("headers");
        for (Header each : record.headers()) {
            json.writeStartObject();
            json.writeStringProperty("name", each.key());
            bytes(json, "value", each.valueBytes(), null);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /// Writes how a key or value was decoded, as `{"format": "AVRO", "id": 7}`, or why it was not, as `{"why": ...}`.
    private static void how(JsonGenerator json, String name, Decoded decoded) {
        if (decoded == null) return;
        PlainJson.write(json.writeName(name), switch (decoded) {
            case Decoded.Text it -> PlainJson.object("format", it.format(), "id", it.id() == 0 ? null : it.id());
            case Decoded.Undecodable it -> PlainJson.object("why", it.why());
            case Decoded.Unanswered it -> PlainJson.object("why", it.why().getMessage());
        });
    }

    private static int length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /// Writes bytes as `null`, a string, or `{"hex": "00 ff"}`. Truncated bytes become `{"text" or "hex": ..., "of":
    /// length}`.
    private static void bytes(JsonGenerator json, String name, byte[] bytes, Decoded decoded) {
        if (bytes == null) {
            json.writeNullProperty(name);
            return;
        }
        boolean isCut = bytes.length > BYTES_MAX;
        String text = decoded instanceof Decoded.Text it ? it.text() : ByteText.text(bytes);
        if (text != null && !isCut) {
            json.writeStringProperty(name, text);
            return;
        }
        json.writeObjectPropertyStart(name);
        if (text != null) json.writeStringProperty("text", text.substring(0, Math.min(text.length(), BYTES_MAX)));
        else json.writeStringProperty("hex", HEX.formatHex(bytes, 0, Math.min(bytes.length, BYTES_MAX / 8)));
        if (isCut || text == null) json.writeNumberProperty("of", bytes.length);
        json.writeEndObject();
    }
}
