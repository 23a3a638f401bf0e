package moldau.cli.topic;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import moldau.client.Received;
import moldau.records.json.JsonLimits;
import moldau.records.value.ByteText;
import moldau.wire.batch.Header;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.SerializableString;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.io.SerializedString;

/// `moldau consume -o json`: prints each record as one line, which [JsonEvents] reads again. For one thread.
final class JsonPrinter {
    private static final SerializableString TOPIC = new SerializedString("topic");
    private static final SerializableString PARTITION = new SerializedString("partition");
    private static final SerializableString OFFSET = new SerializedString("offset");
    private static final SerializableString TIMESTAMP = new SerializedString("timestamp");
    private static final SerializableString KEY = new SerializedString("key");
    private static final SerializableString VALUE = new SerializedString("value");
    private static final SerializableString HEADERS = new SerializedString("headers");

    private final JsonGenerator json;

    /// @param out gets each line as soon as it is complete, and is never flushed
    JsonPrinter(OutputStream out) {
        json = JsonLimits.factory().rootValueSeparator((String) null).disable(StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
                .build().createGenerator(ObjectWriteContext.empty(), out);
    }

    void print(Decoding.Printed printed) {
        Received record = printed.record();
        json.writeStartObject();
        json.writeName(TOPIC).writeString(record.topic());
        json.writeName(PARTITION).writeNumber(record.partition());
        json.writeName(OFFSET).writeNumber(record.offset());
        json.writeName(TIMESTAMP).writeNumber(record.timestampMs());
        part(KEY, record.key(), printed.isKeyJson());
        part(VALUE, record.value(), printed.isValueJson());
        if (!record.headers().isEmpty()) headers(record);
        json.writeEndObject().writeRaw('\n').flush();
    }

    private void headers(Received record) {
        json.writeName(HEADERS).writeStartArray();
        for (Header each : record.headers()) {
            json.writeStartObject().writeName(KEY).writeString(each.key());
            part(VALUE, each.valueBytes(), false);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /// Writes a key or a value: as the JSON that it was decoded to, or as text, and if it is none also byte by byte.
    private void part(SerializableString name, byte[] bytes, boolean isJson) {
        json.writeName(name);
        if (bytes == null) {
            json.writeNull();
        } else if (isJson) {
            json.writeRawValue(new String(bytes, StandardCharsets.UTF_8));
        } else if (ByteText.utf8(bytes) != null) {
            json.writeUTF8String(bytes, 0, bytes.length);
        } else {
            json.writeString(new String(bytes, StandardCharsets.UTF_8));
            json.writeName(name.getValue() + JsonEvents.BASE64).writeBinary(bytes);
        }
    }
}
