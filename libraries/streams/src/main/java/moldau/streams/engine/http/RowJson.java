package moldau.streams.engine.http;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import moldau.streams.engine.store.StoreCodec;
import moldau.streams.kstream.Windowed;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// Writes store rows as JSON. Numbers, strings and booleans are written directly. Other objects are serialized with the
/// store's serde, and the bytes are written as JSON if they are JSON, as a string if they are UTF-8, or else as Base64.
final class RowJson {
    private static final JsonFactory FACTORY = new JsonFactory();

    private RowJson() {}

    static byte[] written(Consumer<JsonGenerator> body) {
        var bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), bytes)) {
            body.accept(json);
        }
        return bytes.toByteArray();
    }

    /// @param more JSON arrays of rows that other instances returned
    static byte[] rows(List<StoreRow> rows, StoreCodec<?, ?> meaning, List<byte[]> more, int limit) {
        return written(json -> {
            json.writeStartArray();
            int count = 0;
            for (StoreRow each : rows) {
                if (count++ < limit) write(json, each, meaning);
            }
            for (byte[] each : more) count = copy(json, each, count, limit);
            json.writeEndArray();
        });
    }

    private static int copy(JsonGenerator json, byte[] list, int before, int limit) {
        int count = before;
        try (JsonParser in = FACTORY.createParser(ObjectReadContext.empty(), list)) {
            in.nextToken();
            while (in.nextToken() != null && in.currentToken().isStructStart()) {
                if (count++ < limit) copyRow(json, in);
                else in.skipChildren();
            }
        }
        return count;
    }

    /// Numbers are copied as text, because a `double` would round them.
    private static void copyRow(JsonGenerator json, JsonParser in) {
        int depth = 0;
        do {
            if (depth > 0) in.nextToken();
            if (in.currentToken().isNumeric()) json.writeNumber(in.getString());
            else json.copyCurrentEvent(in);
            if (in.currentToken().isStructStart()) depth++;
            if (in.currentToken().isStructEnd()) depth--;
        } while (depth > 0);
    }

    static void write(JsonGenerator json, StoreRow row, StoreCodec<?, ?> meaning) {
        json.writeStartObject();
        json.writeName("key");
        if (row.key() instanceof Windowed<?> windowed) {
            write(json, windowed.key(), () -> meaning.keyBytes(windowed.key()));
            json.writeNumberProperty("start", windowed.window().start());
            json.writeNumberProperty("end", windowed.window().end());
        } else {
            write(json, row.key(), () -> meaning.keyBytes(row.key()));
        }
        json.writeName("value");
        write(json, row.value(), () -> meaning.valueBytes(row.value()));
        if (row.timestamp() != StoreRow.UNKNOWN) json.writeNumberProperty("timestamp", row.timestamp());
        json.writeEndObject();
    }

    /// A key without its window.
    static Object plain(Object key) {
        return key instanceof Windowed<?> windowed ? windowed.key() : key;
    }

    private interface Bytes {
        byte[] get();
    }

    private static void write(JsonGenerator json, Object object, Bytes bytes) {
        switch (object) {
            case null -> json.writeNull();
            case String it -> json.writeString(it);
            case Long it -> json.writeNumber(it);
            case Integer it -> json.writeNumber(it);
            case Short it -> json.writeNumber(it);
            case Double it -> json.writeNumber(it);
            case Float it -> json.writeNumber(it);
            case Boolean it -> json.writeBoolean(it);
            default -> write(json, bytes.get());
        }
    }

    private static void write(JsonGenerator json, byte[] bytes) {
        try {
            String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            if (isStructure(text)) json.writeRawValue(text);
            else json.writeString(text);
        } catch (CharacterCodingException _) {
            json.writeBinary(bytes);
        }
    }

    /// Whether the text is exactly one JSON object or array.
    private static boolean isStructure(String text) {
        if (!text.startsWith("{") && !text.startsWith("[")) return false;
        try (JsonParser in = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            in.nextToken();
            in.skipChildren();
            return in.nextToken() == null;
        } catch (JacksonException _) {
            return false;
        }
    }
}
