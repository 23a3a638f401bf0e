package moldau.cli.topic;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import moldau.base.Printable;
import moldau.base.Spelling;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.client.Event;
import moldau.records.format.TimeText;
import moldau.records.input.InputProblems;
import moldau.records.input.InputTimes;
import moldau.records.json.PlainJson;
import moldau.wire.batch.Header;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/// Events as lines of JSON, as `consume -o json` writes them:
///
/// ```json
/// {"topic":"clicks","partition":0,"offset":7,"timestamp":1764082800000,
///  "key":"k","value":"v","headers":[{"key":"a","value":"1"}]}
/// ```
///
/// Only `value` is needed, be it null: without one, or with a name that is not known, a line could delete a key
/// by a slip of the pen. Topic and offset are passed over, a value that is not text is taken as the JSON that
/// it is. Bytes that are no text stand in `keyBase64` and `valueBase64`, which then count.
/// The output of `kcat -J` is read too, which has `payload`, `ts` and a flat list of headers.
final class JsonEvents {
    static final String BASE64 = "Base64";
    private static final List<String> FIELDS = List.of("topic", "partition", "offset", "timestamp", "key", "value",
            "headers", "key" + BASE64, "value" + BASE64);
    private static final int DIGITS_MAX = 18;
    private static final int SHOWN_MAX = 40;
    private static final int DEPTH_MAX = InputLimit.JSON_DEPTH.max();
    /// A line is in memory already, and its values are copied, not worked with: their lengths need no limit here.
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(DEPTH_MAX)
                    .maxStringLength(Integer.MAX_VALUE).maxNumberLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE).build())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();

    private JsonEvents() {}

    /// @param topic they go to
    /// @param partition -1 to take the one in the line, if any
    static Event read(String topic, byte[] line, long number, int partition, InputTimes times) {
        byte[] key = null;
        byte[] value = null;
        long timestampMs = -1;
        int its = Event.ANY;
        boolean hasValue = false;
        byte[] keyBytes = null;
        byte[] valueBytes = null;
        List<Header> headers = new ArrayList<>();
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), line)) {
            JsonToken first = json.nextToken();
            if (first == JsonToken.START_ARRAY) {
                throw misfit(number, "starts a JSON array, but each line must be one record").hint("unpack it",
                        "jq -c '.[]'");
            }
            if (first != JsonToken.START_OBJECT) throw bad(number, "expected {");
            while (json.nextToken() != JsonToken.END_OBJECT) {
                String name = json.currentName();
                boolean isNull = json.nextToken() == JsonToken.VALUE_NULL;
                hasValue |= name.equals("value") || name.equals("value" + BASE64) || name.equals("payload");
                switch (name) {
                    case "key" -> key = bytes(json, line);
                    case "value", "payload" -> value = bytes(json, line);
                    case "keyBase64" -> keyBytes = isNull ? null : base64(json, number);
                    case "valueBase64" -> valueBytes = isNull ? null : base64(json, number);
                    case "timestamp", "ts" -> timestampMs = isNull ? Event.NOW : timestampMs(json, number, times);
                    case "partition" -> its = isNull ? Event.ANY : (int) whole(json, number, Integer.MAX_VALUE);
                    case "headers" -> headers(json, line, number, headers);
                    case "topic", "offset", "tstype", "broker", "key_schema_id", "value_schema_id" ->
                            json.skipChildren();
                    default -> throw unknown(number, name);
                }
            }
            if (json.nextToken() != null) {
                throw bad(number, "unexpected text after the closing }")
                        .hint("put each record", "on a line that ends with LF or CR LF");
            }
        } catch (StreamConstraintsException e) {
            // Only nesting is limited.
            throw InputLimit.JSON_DEPTH.failure("line " + number)
                    .hint("to send it unchanged", "put the value in quotes, or send the line without --json");
        } catch (JacksonException e) {
            throw bad(number, PlainJson.reason(e).replace("`", ""));
        }
        if (!hasValue) throw misfit(number, "has no value").hint("to delete a key", "\"value\":null");
        return new Event(topic, partition >= 0 ? partition : its, timestampMs, keyBytes == null ? key : keyBytes,
                valueBytes == null ? value : valueBytes, headers);
    }

    private static long timestampMs(JsonParser json, long number, InputTimes times) {
        Instant time = TimeText.hasOffset(json.getString()) ? TimeText.parse(json.getString()) : null;
        if (time != null && !time.isBefore(Instant.EPOCH)) return time.toEpochMilli();
        return times.ofMilliseconds(number, whole(json, number, Long.MAX_VALUE));
    }

    /// The value of a field that is a whole number; -1 says "any".
    private static long whole(JsonParser json, long number, long most) {
        String text = json.getString();
        if (json.currentToken() == JsonToken.VALUE_NUMBER_INT && text.length() <= DIGITS_MAX) {
            long value = Long.parseLong(text);
            if (value >= -1 && value <= most) return value;
        }
        // Tools that know only one kind of number write 1.7e12.
        if (json.currentToken() == JsonToken.VALUE_NUMBER_FLOAT) {
            double value = Double.parseDouble(text);
            if (value == Math.rint(value) && value >= 0 && value < Math.min(most, 0x1p53)) return (long) value;
        }
        String shown = json.currentToken() == JsonToken.VALUE_STRING ? '"' + text + '"' : text;
        throw misfit(number, "has " + json.currentName() + " " + Printable.escape(shown.substring(0,
                Math.min(shown.length(), SHOWN_MAX)))).hint("expected", "a non-negative whole number, without quotes"
                + (most == Long.MAX_VALUE ? ": milliseconds since 1970" : ""));
    }

    private static byte[] base64(JsonParser json, long number) {
        if (json.currentToken() == JsonToken.VALUE_STRING) return json.getBinaryValue();
        throw misfit(number, "has a " + json.currentName() + " that is not a string");
    }

    private static Failure unknown(long number, String name) {
        Failure failure = misfit(number, "has '" + name + "', which is not a field of a record");
        for (String each : FIELDS) if (each.equalsIgnoreCase(name)) return failure.hint("did you mean", each);
        String nearest = Spelling.to(name, FIELDS);
        return nearest.isEmpty() ? failure.hint("the fields are", String.join(", ", FIELDS))
                        .hint("to send each object as a value", "--json-values")
                : failure.hint("did you mean", nearest);
    }

    private static Failure misfit(long number, String what) {
        return InputProblems.of("line " + number + " " + what);
    }

    /// The bytes of a text in quotes.
    ///
    /// @throws IllegalArgumentException if it is none
    static byte[] text(String quoted) {
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), quoted)) {
            if (json.nextToken() == JsonToken.VALUE_STRING) {
                byte[] bytes = json.getString().getBytes(StandardCharsets.UTF_8);
                if (json.nextToken() == null) return bytes;
            }
        } catch (JacksonException e) {
            throw new IllegalArgumentException(quoted, e);
        }
        throw new IllegalArgumentException(quoted);
    }

    private static Failure bad(long number, String why) {
        return InputProblems.of("line " + number + " is not JSON: " + why);
    }

    /// A list of `{"key":...,"value":...}`, or an object of keys and values; null is none.
    private static void headers(JsonParser json, byte[] line, long number, List<Header> headers) {
        switch (json.currentToken()) {
            case VALUE_NULL -> {}
            case START_OBJECT -> {
                while (json.nextToken() != JsonToken.END_OBJECT) {
                    String name = json.currentName();
                    json.nextToken();
                    headers.add(Header.of(name, bytes(json, line)));
                }
            }
            case START_ARRAY -> {
                while (json.nextToken() != JsonToken.END_ARRAY) headers.add(header(json, line, number));
            }
            default -> throw bad(number, "headers must be an array or an object");
        }
    }

    private static Header header(JsonParser json, byte[] line, long number) {
        if (json.currentToken() == JsonToken.VALUE_STRING) {
            String name = json.getString();
            if (json.nextToken().isScalarValue()) return Header.of(name, bytes(json, line));
            throw bad(number, "a header must be an object, or a name followed by its value");
        }
        if (json.currentToken() != JsonToken.START_OBJECT) throw bad(number, "a header must be an object");
        String name = "";
        byte[] value = null;
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String field = json.currentName();
            JsonToken token = json.nextToken();
            switch (field) {
                case "key", "name" -> {
                    if (token != JsonToken.VALUE_STRING) throw bad(number, "a header's key must be a string");
                    name = json.getString();
                }
                case "value" -> value = value == null ? bytes(json, line) : value;
                case "valueBase64" -> value = base64(json, number);
                default -> throw bad(number, "a header has the fields key and value, not " + field);
            }
        }
        return Header.of(name, value);
    }

    /// Text as text; anything else as the bytes that stand there.
    private static byte[] bytes(JsonParser json, byte[] line) {
        JsonToken token = json.currentToken();
        if (token == JsonToken.VALUE_NULL) return null;
        if (token == JsonToken.VALUE_STRING) return json.getString().getBytes(StandardCharsets.UTF_8);
        int start = (int) json.currentTokenLocation().getByteOffset();
        json.skipChildren();
        if (token.isScalarValue()) return json.getString().getBytes(StandardCharsets.UTF_8);
        int end = (int) json.currentLocation().getByteOffset();
        return Arrays.copyOfRange(line, start, end);
    }
}
