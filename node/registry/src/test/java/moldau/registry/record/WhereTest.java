package moldau.registry.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import moldau.client.Received;
import org.junit.jupiter.api.Test;

class WhereTest {
    private static List<String> found(String where) {
        return Stream.of("{\"a\":null}", "{}", "{\"a\":0}").filter(each -> Where.of(where).test(new Received("t", 0, 0,
                0, false, null, each.getBytes(StandardCharsets.UTF_8), List.of(), 0))).toList();
    }

    @Test
    void nullIsFound() {
        assertEquals(List.of("{\"a\":null}", "{}"), found("value.a = null"));
        assertEquals(List.of("{\"a\":0}"), found("value.a != null"));
    }
}
