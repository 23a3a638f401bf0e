package moldau.proxy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import moldau.client.Event;
import moldau.proxy.JsonSlice.Members;
import moldau.proxy.RecordWrite.Result;
import moldau.records.format.DataType;
import moldau.records.format.JsonSpelling;
import moldau.records.json.PlainJson;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.io.SerializedString;

/// `POST /topics/T`. The media type decides between the envelope of API v2 and plain values.
final class TopicProduce {
    private static final String V2_TYPES = "application/vnd.kafka";
    private static final String[] ENVELOPE_FIELDS =
            {"records", "key_schema", "key_schema_id", "value_schema", "value_schema_id"};
    private static final String[] RECORD_FIELDS = {"key", "value", "partition", "timestamp", "headers"};
    /// About the size of a written record's part of the response.
    private static final int RESULT_BYTES = 64;
    /// A response has these names for each record, so they are encoded once.
    private static final SerializedString PARTITION = new SerializedString("partition");
    private static final SerializedString OFFSET = new SerializedString("offset");
    private static final SerializedString ERROR_CODE = new SerializedString("error_code");
    private static final SerializedString ERROR = new SerializedString("error");

    private final boolean createsTopics;
    private final ProxyDialect dialect;

    TopicProduce(boolean createsTopics, ProxyDialect dialect) {
        this.createsTopics = createsTopics;
        this.dialect = dialect;
    }

    void produce(ProxyCall call) throws IOException, InterruptedException {
        int partition = call.http().part("partition") != null ? call.partition()
                : (int) call.http().number("partition", Event.ANY, 0, Integer.MAX_VALUE);
        if (call.mediaType().startsWith(V2_TYPES)) envelope(call, partition);
        else plain(call, partition);
    }

    private void plain(ProxyCall call, int partition) throws IOException, InterruptedException {
        String type = call.mediaType();
        if (type.startsWith("multipart/")) {
            throw new ProxyError(ProxyError.WRONG_MEDIA_TYPE, "send the file itself as the body, not a form");
        }
        byte[] body = call.bytes();
        var write = new RecordWrite(call, createsTopics);
        String keyText = call.http().query("key", null);
        byte[] key = keyText == null ? null : keyText.getBytes(StandardCharsets.UTF_8);
        String keyField = call.http().query("key_field", null);
        if (type.equals("application/octet-stream") || type.equals("text/plain")) {
            if (keyField != null || !call.http().query("schema", "none").equals("none")
                    || !call.http().query("key_schema", "none").equals("none")) {
                throw new ProxyError(ProxyError.WRONG_MEDIA_TYPE, "key_field, key_schema and schema need a JSON body");
            }
            if (key != null) plainKeySchema(call, false);
            write.add(partition, Event.NOW, key, body, List.of());
        } else {
            RegisteredSchema schema = plainSchema(call);
            RegisteredSchema ofKeys = key == null && keyField == null ? null
                    : plainKeySchema(call, !call.http().query("schema", "").equals("none"));
            byte[] sharedKey = keyField == null ? plainKey(call, key, ofKeys) : null;
            eachValue(call, BodyText.asUtf8(body, call.charset()), value -> write.add(partition, Event.NOW,
                    keyField == null ? sharedKey : plainKey(call, keyIn(value, keyField), ofKeys),
                    plainValue(call, value, schema), List.of()));
            if (write.size() == 0) throw new ProxyError(ProxyError.INVALID, "the body has no JSON value");
        }
        write.check();
        List<Result> results = write.send();
        reply(call, results, firstFailure(results), null, null);
    }

    /// Passes on each value that is to become a record, and adds its line to a refusal.
    private static void eachValue(ProxyCall call, byte[] body, Consumer<JsonSlice> taker) {
        String arrays = call.http().query("array", "");
        if (!List.of("", "split", "keep").contains(arrays)) {
            throw new ProxyError(ProxyError.BAD_REQUEST, "array must be split or keep, not " + arrays);
        }
        JsonSlice.eachLine(body, (value, line) -> {
            try {
                if (arrays.isEmpty() && isEnvelope(value)) {
                    throw new ProxyError(ProxyError.WRONG_MEDIA_TYPE, "this looks like a request of API v2, which needs"
                            + " a Content-Type such as " + EmbeddedFormat.JSON.mediaType() + "; to store it as one"
                            + " record, add array=keep to the query");
                }
                if (arrays.isEmpty() && value.isArrayOfObjects()) {
                    throw new ProxyError(ProxyError.INVALID, "an array of objects is ambiguous; add array=split to"
                            + " the query for a record for each object, or array=keep for one record");
                }
                if (arrays.equals("split") && value.isArray()) value.eachItem(taker);
                else taker.accept(value);
            } catch (ProxyError e) {
                throw e.at("line " + line);
            }
        });
    }

    private static boolean isEnvelope(JsonSlice value) {
        // Most values are not v2 envelopes, which their first field name shows without further parsing.
        if (!value.isObject() || !value.beginsWithOneOf(ENVELOPE_FIELDS)) return false;
        try {
            JsonSlice records = value.members().only(ENVELOPE_FIELDS).get("records");
            records.eachItem(each -> each.members().only(RECORD_FIELDS));
            return records.isArrayOfObjects();
        } catch (ProxyError _) {
            return false;
        }
    }

    private static byte[] plainValue(ProxyCall call, JsonSlice value, RegisteredSchema schema) {
        if (value.isNull()) return null;
        return schema == null ? value.bytes() : schema.encode(value, JsonSpelling.PLAIN, call.charge());
    }

    /// @return null if values are stored as they are
    private static RegisteredSchema plainSchema(ProxyCall call) {
        String subject = call.topic() + "-value";
        String wanted = call.http().query("schema", null);
        return wanted == null ? call.caller().latestSchema(subject) : named(call, wanted, subject);
    }

    /// @param wanted `none`, an id, a subject, or `SUBJECT@VERSION`
    private static RegisteredSchema named(ProxyCall call, String wanted, String subject) {
        if (wanted.equals("none")) return null;
        if (wanted.matches("\\d{1,9}")) {
            return RegisteredSchema.ofId(call.caller().schemas(), Integer.parseInt(wanted), subject);
        }
        if (!wanted.matches(".+@\\d+")) return RegisteredSchema.ofVersion(call.caller().schemas(), wanted, "latest");
        int at = wanted.lastIndexOf('@');
        return RegisteredSchema.ofVersion(call.caller().schemas(), wanted.substring(0, at), wanted.substring(at + 1));
    }

    /// @param serializes false if the request applies no schema, and so is refused if the topic's keys have one
    /// @return null if keys are stored as text
    private static RegisteredSchema plainKeySchema(ProxyCall call, boolean serializes) {
        String wanted = call.http().query("key_schema", null);
        if (wanted != null) return named(call, wanted, call.topic() + "-key");
        return call.caller().keySchemas().of(call.topic(), serializes);
    }

    /// @param text JSON, unless the schema is that of a string
    private static byte[] plainKey(ProxyCall call, byte[] text, RegisteredSchema schema) {
        if (schema == null) return text;
        try {
            boolean isString = schema.valueType() == DataType.Simple.TEXT;
            byte[] json = !isString ? text
                    : PlainJson.write(new String(text, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
            return schema.encode(JsonSlice.of(json), JsonSpelling.PLAIN, call.charge());
        } catch (ProxyError e) {
            throw e.at("the key");
        }
    }

    private static byte[] keyIn(JsonSlice value, String field) {
        JsonSlice key = value.field(field);
        if (key.isNull()) throw new ProxyError(ProxyError.INVALID, "the key field " + field + " is missing");
        return (key.isString() ? EmbeddedFormat.TEXT : EmbeddedFormat.JSON).bytes(key);
    }

    private void envelope(ProxyCall call, int partition) throws IOException, InterruptedException {
        EmbeddedFormat format = Objects.requireNonNullElse(
                EmbeddedFormat.inHeader(call.mediaType(), ProxyError.WRONG_MEDIA_TYPE), EmbeddedFormat.BINARY);
        Members body = call.members().only(ENVELOPE_FIELDS);
        JsonSlice records = body.required("records");
        var write = new RecordWrite(call, createsTopics);
        RegisteredSchema keys = envelopeSchema(call, body, format, "key");
        RegisteredSchema values = envelopeSchema(call, body, format, "value");
        records.eachItem(each -> {
            try {
                Members record = each.members().only(RECORD_FIELDS);
                if (format.schemaType != null && keys == null && record.has("key")) {
                    throw new ProxyError(ProxyError.NO_KEY_SCHEMA, "a key needs key_schema or key_schema_id");
                }
                if (format.schemaType != null && values == null && record.has("value")) {
                    throw new ProxyError(ProxyError.NO_VALUE_SCHEMA, "a value needs value_schema or value_schema_id");
                }
                write.add((int) record.number("partition", partition, Integer.MAX_VALUE),
                        record.timeMs("timestamp", Event.NOW),
                        encoded(call, record.get("key"), format, keys),
                        encoded(call, record.get("value"), format, values),
                        write.headers(record.get("headers"), "key"));
            } catch (ProxyError e) {
                throw e.at("record " + (write.size() + 1));
            }
        });
        if (write.size() == 0) throw new ProxyError(ProxyError.INVALID, "the array records is empty");
        write.check();
        List<Result> results = write.send();
        ProxyError failure = firstFailure(results);
        boolean isAsync = call.http().query("async", "").equals("true");
        if (isAsync && failure == null) {
            call.http().noContent();
            return;
        }
        // Clients of API v2 expect status 200 when only some records fail, and then read the result of each.
        boolean isPartial = !isAsync && results.stream().anyMatch(each -> each.failure() == null);
        reply(call, results, isPartial ? null : failure, keys, values);
    }

    /// @param part `key` or `value`
    private static RegisteredSchema envelopeSchema(ProxyCall call, Members body, EmbeddedFormat format, String part) {
        String subject = call.topic() + "-" + part;
        int id = (int) body.number(part + "_schema_id", -1, Integer.MAX_VALUE);
        String text = body.text(part + "_schema", null);
        if (id < 0 && text == null) return null;
        if (format.schemaType == null) {
            throw new ProxyError(ProxyError.INVALID, "a schema needs a Content-Type such as "
                    + EmbeddedFormat.AVRO.mediaType() + ", because the format " + format.label() + " has none");
        }
        return RegisteredSchema.named(call.caller().schemas(), subject, format.schemaType, id, null, text);
    }

    private static byte[] encoded(ProxyCall call, JsonSlice data, EmbeddedFormat format, RegisteredSchema schema) {
        if (data.isNull()) return null;
        return schema == null ? format.bytes(data) : schema.encode(data, JsonSpelling.STANDARD, call.charge());
    }

    private static ProxyError firstFailure(List<Result> results) {
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i).failure() != null) return results.get(i).failure().at("record " + (i + 1));
        }
        return null;
    }

    /// @param failure decides the status; null for 200
    private void reply(ProxyCall call, List<Result> results, ProxyError failure, RegisteredSchema keys,
            RegisteredSchema values) throws IOException {
        String type = ProxyCall.responseType(call.http());
        // Each record was charged for its part of the response, which can so leave in one piece.
        int expectedBytes = results.size() * RESULT_BYTES;
        call.http().json(failure == null ? 200 : failure.status(), type, expectedBytes, json -> {
            json.writeStartObject();
            if (failure != null) {
                json.writeNumberProperty("error_code", dialect.code(failure));
                json.writeStringProperty("message", failure.getMessage());
            }
            json.writeArrayPropertyStart("offsets");
            boolean isEnvelope = call.mediaType().startsWith(V2_TYPES);
            boolean withNulls = dialect == ProxyDialect.CONFLUENT && !type.equals(ProxyCall.JSON);
            for (Result each : results) write(json, each, withNulls, isEnvelope);
            json.writeEndArray();
            if (keys != null) json.writeNumberProperty("key_schema_id", keys.id());
            else if (withNulls && isEnvelope) json.writeNullProperty("key_schema_id");
            if (values != null) json.writeNumberProperty("value_schema_id", values.id());
            else if (withNulls && isEnvelope) json.writeNullProperty("value_schema_id");
            json.writeEndObject().writeRaw('\n');
        });
    }

    /// @param withNulls whether a record that was written has error fields too, as Confluent's clients expect
    private void write(JsonGenerator json, Result result, boolean withNulls, boolean isEnvelope) {
        json.writeStartObject();
        if (result.failure() == null) {
            json.writeName(PARTITION).writeNumber(result.partition()).writeName(OFFSET).writeNumber(result.offset());
            if (withNulls) json.writeName(ERROR_CODE).writeNull().writeName(ERROR).writeNull();
        } else {
            json.writeNullProperty("partition").writeNullProperty("offset");
            json.writeNumberProperty("error_code",
                    isEnvelope ? dialect.recordCode(result.failure()) : dialect.code(result.failure()));
            json.writeStringProperty(dialect == ProxyDialect.CONFLUENT ? "error" : "message",
                    result.failure().getMessage());
        }
        json.writeEndObject();
    }
}
