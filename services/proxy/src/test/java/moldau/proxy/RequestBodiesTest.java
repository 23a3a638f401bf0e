package moldau.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RequestBodiesTest {
    private static List<String> lines(byte[] body) {
        return lines(body, UTF_8);
    }

    private static List<String> lines(byte[] body, Charset named) {
        var values = new ArrayList<String>();
        JsonSlice.eachLine(BodyText.asUtf8(body, named), (value, _) -> values.add(value.toString()));
        return values;
    }

    private static void assertRefused(String beginning, byte[] body) {
        String message = assertThrows(ProxyError.class, () -> lines(body)).getMessage();
        assertTrue(message.startsWith(beginning), message);
    }

    @Test
    void valuesStayExactlyAsWrittenHoweverTheFileWasSaved() {
        List<String> values = List.of("{\"né\": 1.10, \"n\":12345678901234567890}", "-1e400", "\"a\\\"}\"", "[]",
                "true", "null", "{\n}", "7");
        for (String lineBreak : List.of("\n", "\r\n", "\r", " \n\n\t")) {
            String text = String.join(lineBreak, values);
            assertEquals(values, lines(text.getBytes(UTF_8)));
            assertEquals(values, lines(("\uFEFF" + text + lineBreak).getBytes(UTF_8)));
            assertEquals(values, lines(("\uFEFF" + text).getBytes(UTF_16LE), UTF_16));
            assertEquals(values, lines(text.getBytes(ISO_8859_1), ISO_8859_1));
        }
    }

    @Test
    void aTimeIsReadAsDatabasesWriteItButNeedsItsOffset() {
        assertEquals(1_772_618_400_000L, timeMs("2026-03-04 11:00:00+01"));
        for (String each : List.of("2026-03-04T10:00:00", "1969-12-31T23:59:59Z", "+999999999-01-01T00:00Z")) {
            assertThrows(ProxyError.class, () -> timeMs(each), each);
        }
    }

    private static long timeMs(String text) {
        return JsonSlice.of(("{\"t\":\"" + text + "\"}").getBytes(UTF_8)).members().timeMs("t", 0);
    }

    @Test
    void aMistakeNamesItsLine() {
        assertRefused("line 2 is not valid JSON", "{}\n{\"a\":1\n{}\n".getBytes(UTF_8));
        assertRefused("line 3 is not valid JSON", "{}\n\nname,total\n".getBytes(UTF_8));
        assertRefused("line 2 is not valid JSON", "{}\n\"cut".getBytes(UTF_8));
        assertRefused("line 1 is not valid JSON: a second value", "{}{}".getBytes(UTF_8));
        assertRefused("line 2 is not valid UTF-8", "{}\n\"é\"".getBytes(ISO_8859_1));
        assertRefused("line 1 is not valid UTF-8; save it as UTF-8, or name its charset in Content-Type",
                "{}".getBytes(UTF_16));
        assertRefused("line 1 is not valid JSON", "{}".getBytes(UTF_16LE));
        assertRefused("line 1 exceeds the limit for the nesting of JSON", "[".repeat(100_000).getBytes(UTF_8));
    }

    @Test
    void fieldsAndItemsAreFoundInsideOtherValues() {
        var items = new ArrayList<String>();
        JsonSlice.Members members = JsonSlice.of(" {\"a\" : { \"b\":[ 1.0 ,\"é\\n\",{\"c\":[]}, null]},\"d\":false}"
                .getBytes(UTF_8)).members();
        members.get("a").field("b").eachItem(each -> items.add(each.toString()));
        assertEquals(List.of("1.0", "\"é\\n\"", "{\"c\":[]}", "null"), items);
        assertEquals("false", members.text("d", ""));
    }

    @Test
    void aJsonKeyHasOneFormAndLosesNoDigit() {
        assertEquals("{\"é/\":[1.1,100.0,7,\"\\n\\uD83D\\uDE00\"]}",
                compact("{ \"\\u00e9\\/\" : [1.10, 1e2, 7, \"\\u000a😀\"] }"));
        Map.of("[1E2]", "[100.0]", "-0", "0", "[1,\t2]", "[1,2]", "\"😀\"", "\"\\uD83D\\uDE00\"")
                .forEach((given, stored) -> assertEquals(stored, compact(given)));
        for (String exact : List.of("[true,\"é 1.0\"]", "0.1000000000000000055", "12345678901234567890", "1e400")) {
            assertEquals(exact, compact(exact));
        }
    }

    private static String compact(String json) {
        return new String(CompactJson.of(JsonSlice.of(json.getBytes(UTF_8))), UTF_8);
    }

    @Test
    void aPatternCannotTakeForEver() {
        assertEquals(List.of("a1", "a2"), new TopicPattern("a\\d").among(List.of("a2", "ba1", "a1")));
        assertThrows(ProxyError.class, () -> new TopicPattern("(.*a){20}b").among(List.of("a".repeat(200))));
    }

    @Test
    void aStreamGivesTheSameObjectsWhereverItIsCut() {
        List<String> objects = List.of("{\"a\":\"}\\\"{\\\\\"}", "{\"b\":{}}", "{}");
        byte[] body = (" " + objects.get(0) + "\r\n" + objects.get(1) + objects.get(2) + "\n").getBytes(UTF_8);
        for (int cut = 0; cut <= body.length; cut++) {
            var found = new ArrayList<String>();
            var frames = new ObjectFrames();
            for (byte[] piece : List.of(Arrays.copyOf(body, cut), Arrays.copyOfRange(body, cut, body.length))) {
                frames.add(piece, piece.length, each -> found.add(new String(each, UTF_8)));
            }
            assertEquals(objects, found);
            assertEquals(0, frames.unfinishedBytes());
        }
    }
}
