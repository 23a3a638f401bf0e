package moldau.wire.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import moldau.base.fault.Malformed;
import org.junit.jupiter.api.Test;

/// JSON of strangers is read as it is meant, or refused.
class JsonValueTest {
    @Test
    void valuesOfAllKindsAreRead() {
        Map<String, Object> read = JsonValue.object(
                " {\"a\": [1, -2.5e1, true, false, null, {}], \"b\\u00e4\\n\\\"\": \"x\\/y\", \"c\": {\"d\": []}} ");

        assertEquals(6, ((List<?>) read.get("a")).size());
        assertEquals(-25.0, ((List<?>) read.get("a")).get(1));
        assertNull(((List<?>) read.get("a")).get(4));
        assertEquals("x/y", read.get("bä\n\""));
        assertEquals(Map.of("d", List.of()), read.get("c"));
    }

    @Test
    void whatIsNoneIsRefused() {
        for (String text : List.of("", "[]", "1", "{", "{\"a\"}", "{\"a\":}", "{\"a\":1,}", "{\"a\":1 \"b\":2}",
                "{a:1}", "{\"a\":1,\"a\":2}",
                "{\"a\":01}", "{\"a\":\"\n\"}", "{\"a\":\"\\x\"}", "{\"a\":\"\\u12\"}", "{\"a\":tru}",
                "{\"a\":[1,]}", "{} {}", "{\"a\":" + "[".repeat(20) + "]".repeat(20) + "}", "{\"a\":\"x")) {
            assertThrows(Malformed.class, () -> JsonValue.object(text), text);
        }
    }
}
