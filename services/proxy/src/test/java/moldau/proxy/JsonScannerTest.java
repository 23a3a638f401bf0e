package moldau.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import moldau.base.Utf8Text;
import moldau.base.failure.InputLimit;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// Writes random JSON of known parts, and expects to find exactly those parts again. Jackson says what
/// is valid.
class JsonScannerTest {
    private static final JsonFactory JSON = new JsonFactory();
    private static final List<String> SPACES = List.of("", "", "", " ", "\t", "\r\n ");
    private static final List<String> SCALARS =
            List.of("0", "-0", "-12", "1.50", "2e3", "1E-2", "-0.0", "0.00", "0.001", "0.00099", "9999999.5",
                    "10000000.5", "7.0", "0.1000000000000000055", "true", "false", "null");
    /// Pieces of strings as JSON spells them, each followed by what it means.
    private static final List<String> PIECES = List.of("a", "a", "long plain text", "long plain text", "é", "é",
            "😀", "😀", "}", "}", "]", "]", "{[", "{[", ",: ", ",: ", "\\\"", "\"", "\\\\", "\\", "\\n", "\n",
            "\\u0022", "\"", "\\/", "/");

    private final Random random = new Random(67);

    /// @param meaning the text of a string, the items of an array, the fields of an object, or null for other values
    private record Written(String json, Object meaning) {}

    @Test
    void everyPartIsFoundAsItWasWritten() {
        for (int i = 0; i < 3_000; i++) {
            Written value = value(3);
            assertParts(value, slice(space() + value.json + space()));
        }
    }

    @Test
    void theCompactFormDoesNotDependOnWhetherTheValueIsParsed() {
        for (int i = 0; i < 3_000; i++) {
            String json = value(2).json;
            assertArrayEquals(CompactJson.of(slice("[ " + json + "]")), CompactJson.of(slice("[" + json + "]")), json);
        }
    }

    @Test
    void damagedJsonIsValidExactlyIfJacksonTakesIt() {
        byte[] damage = "\"\\{}[],:-+.eE019tfnu/ \n\t\0\u001f\u007fx".getBytes(UTF_8);
        for (int i = 0; i < 30_000; i++) {
            byte[] json = (space() + value(2).json + space()).getBytes(UTF_8);
            int at = random.nextInt(json.length);
            if (random.nextInt(5) == 0) json = Arrays.copyOf(json, at);
            else json[at] = damage[random.nextInt(damage.length)];
            if (!Utf8Text.isValid(json)) continue;
            String text = new String(json, UTF_8);
            assertEquals(isTakenByJackson(text), new JsonScanner(json).isOneValue(), text);
        }
    }

    private static boolean isTakenByJackson(String text) {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), text)) {
            return parser.nextToken() != null && parser.skipChildren().nextToken() == null;
        } catch (JacksonException _) {
            return false;
        }
    }

    @Test
    void eachLimitOfJsonIsRefusedByItsName() {
        Map<InputLimit, IntFunction<String>> inputs = Map.of(
                InputLimit.JSON_DEPTH, count -> "[".repeat(count) + "]".repeat(count),
                InputLimit.JSON_NAME, count -> "{\"" + "é".repeat(count) + "\":1}",
                InputLimit.JSON_NUMBER, count -> "-1." + "7".repeat(count - 1));
        inputs.forEach((limit, input) -> {
            assertEquals(input.apply(limit.max()), slice(input.apply(limit.max())).toString());
            assertEquals(limit.refusal("line 1"),
                    assertThrows(ProxyError.class, () -> slice(input.apply(limit.max() + 1))).getMessage());
        });
    }

    private static JsonSlice slice(String json) {
        return JsonSlice.of(json.getBytes(UTF_8));
    }

    private static void assertParts(Written expected, JsonSlice found) {
        assertEquals(expected.json, found.toString());
        if (expected.meaning instanceof String text) assertEquals(text, found.string());
        if (expected.meaning instanceof List<?> items) {
            var all = new ArrayList<JsonSlice>();
            found.eachItem(all::add);
            assertEquals(items.size(), all.size(), expected.json);
            for (int i = 0; i < all.size(); i++) assertParts((Written) items.get(i), all.get(i));
        }
        if (expected.meaning instanceof Map<?, ?> fields) {
            JsonSlice.Members members = found.members();
            assertEquals(fields.keySet(), members.all().keySet());
            String first = fields.isEmpty() ? "" : (String) fields.keySet().iterator().next();
            assertEquals(!fields.isEmpty(), found.beginsWithOneOf("missing", first));
            assertEquals(JsonSlice.NULL, found.field("missing"));
            fields.forEach((name, value) -> {
                assertParts((Written) value, members.get((String) name));
                assertEquals(members.get((String) name), found.field((String) name));
            });
        }
    }

    private Written value(int depth) {
        return switch (random.nextInt(depth == 0 ? 2 : 5)) {
            case 0 -> new Written(SCALARS.get(random.nextInt(SCALARS.size())), null);
            case 1 -> string();
            case 2 -> array(depth);
            default -> object(depth);
        };
    }

    private Written string() {
        var json = new StringBuilder();
        var text = new StringBuilder();
        for (int left = random.nextInt(5); left > 0; left--) {
            int piece = 2 * random.nextInt(PIECES.size() / 2);
            json.append(PIECES.get(piece));
            text.append(PIECES.get(piece + 1));
        }
        return new Written("\"" + json + "\"", text.toString());
    }

    private Written array(int depth) {
        var json = new StringJoiner(",", "[", space() + "]");
        var items = new ArrayList<Written>();
        for (int left = random.nextInt(4); left > 0; left--) {
            items.add(value(depth - 1));
            json.add(space() + items.getLast().json + space());
        }
        return new Written(json.toString(), items);
    }

    private Written object(int depth) {
        var json = new StringJoiner(",", "{", space() + "}");
        var fields = new LinkedHashMap<Object, Written>();
        for (int left = random.nextInt(4); left > 0; left--) {
            Written name = string();
            Written value = value(depth - 1);
            if (fields.putIfAbsent(name.meaning, value) != null) continue;
            json.add(space() + name.json + space() + ":" + space() + value.json + space());
        }
        return new Written(json.toString(), fields);
    }

    private String space() {
        return SPACES.get(random.nextInt(SPACES.size()));
    }
}
