package moldau.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

/// Writes random JSON of known parts, and expects to find exactly those parts again.
class JsonBoundsTest {
    private static final List<String> SPACES = List.of("", "", "", " ", "\t", "\r\n ");
    private static final List<String> SCALARS =
            List.of("0", "-0", "-12", "1.50", "2e3", "1E-2", "true", "false", "null");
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
            assertEquals(fields.isEmpty() ? "" : fields.keySet().iterator().next(), found.firstName());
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
