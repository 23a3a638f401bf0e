package moldau.console.api;

import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import moldau.client.Received;
import moldau.wire.batch.Header;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// How a record is shown: its bytes as text where they are text, else in hexadecimal.
final class Shown {
    /// Of longer values a page gets the beginning, and is told so.
    private static final int BYTES_MAX = 64 << 10;
    private static final HexFormat HEX = HexFormat.ofDelimiter(" ");
    private static final JsonFactory JSON = new JsonFactory();

    private Shown() {}

    /// For searching; empty for none. Bytes that are no text come out as they can.
    static String text(byte[] bytes) {
        return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
    }

    /// The value as JSON; null if it is none.
    static Object json(byte[] bytes) {
        if (bytes.length == 0 || bytes[0] != '{' && bytes[0] != '[') return null;
        try {
            return Tree.of(text(bytes));
        } catch (JacksonException | IllegalArgumentException e) {
            return null;
        }
    }

    /// Offsets pass what a number of JavaScript can hold, so they are texts.
    static String json(Received record) {
        var text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            write(json, record);
        }
        return text.toString();
    }

    static int size(Received record) {
        return length(record.key()) + length(record.value());
    }

    private static void write(JsonGenerator json, Received record) {
        json.writeStartObject();
        json.writeNumberProperty("partition", record.partition());
        json.writeStringProperty("offset", Long.toString(record.offset()));
        json.writeNumberProperty("at", record.timestampMs());
        bytes(json, "key", record.key());
        bytes(json, "value", record.value());
        json.writeNumberProperty("size", size(record));
        json.writeArrayPropertyStart("headers");
        for (Header each : record.headers()) {
            json.writeStartObject();
            json.writeStringProperty("name", each.key());
            bytes(json, "value", copied(each.value()));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    /// Null for none.
    static byte[] copied(ByteBuffer value) {
        if (value == null) return null;
        byte[] bytes = new byte[value.remaining()];
        value.duplicate().get(bytes);
        return bytes;
    }

    private static int length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /// `null`, a text, or `{"hex": "00 ff"}`; a cut one is `{"text" or "hex": ..., "of": length}`.
    private static void bytes(JsonGenerator json, String name, byte[] bytes) {
        if (bytes == null) {
            json.writeNullProperty(name);
            return;
        }
        boolean isCut = bytes.length > BYTES_MAX;
        String text = strict(bytes);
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

    /// Null if it is no text.
    private static String strict(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }
}
