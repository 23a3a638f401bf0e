package moldau.cli.topic;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import moldau.base.failure.Failure;
import moldau.client.Event;
import moldau.client.Received;
import moldau.records.input.InputTimes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonEventsTest {
    private static Event read(String line) {
        return JsonEvents.read("clicks", line.getBytes(StandardCharsets.UTF_8), 3, -1,
                new InputTimes(null, ZoneOffset.UTC, null));
    }

    private static List<String> headers(String line) {
        return read("{\"value\":1,\"headers\":" + line + "}").headers().stream()
                .map(each -> each.key() + "=" + text(each.value())).toList();
    }

    private static String text(ByteBuffer value) {
        return value == null ? null : StandardCharsets.UTF_8.decode(value.duplicate()).toString();
    }

    @Test
    void aValueThatIsNotTextIsTheJsonThatStandsThere() {
        assertArrayEquals("{\"a\": [1]}".getBytes(), read("{\"value\":{\"a\": [1]},\"key\":7}").value());
        assertArrayEquals("7".getBytes(), read("{\"value\":null,\"key\":7}").key());
        assertNull(read("{\"value\":null}").value());
    }

    @Test
    void bytesThatAreNoTextComeBackAsTheyWere() {
        byte[] bytes = {'x', (byte) 0xff, (byte) 0x80, 1, 'y'};
        byte[] text = "für".getBytes(StandardCharsets.UTF_8);
        var record = new Received("clicks", 0, 0, 0, false, bytes, text, List.of(), 0);
        var line = new ByteArrayOutputStream();
        new JsonPrinter(line).print(new Decoding.Printed(record, false, false, null));

        Event event = read(line.toString(StandardCharsets.UTF_8).strip());

        assertArrayEquals(bytes, event.key());
        assertArrayEquals("für".getBytes(StandardCharsets.UTF_8), event.value());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"key\":\"k\"}", "{\"key\":\"k\",\"Value\":\"v\"}", "{\"value\":1,\"valeu\":2}",
        "{\"value\":1,\"value\":2}", "{\"value\":1} {\"value\":2}", "{\"value\":1,\"partition\":-7}",
        "{\"value\":1,\"partition\":4294967296}", "{\"value\":1,\"headers\":[{\"kye\":\"a\",\"value\":1}]}"})
    void whatIsNotUnderstoodIsNotPassedOver(String line) {
        assertThrows(Failure.class, () -> read(line));
    }

    @Test
    void headersAreAListOrAnObjectOrNone() {
        assertEquals(List.of("a=1", "a=null"),
                headers("[{\"key\":\"a\",\"value\":\"1\"},{\"value\":null,\"key\":\"a\"}]"));
        assertEquals(List.of("a=1", "b=[2]"), headers("{\"a\":\"1\",\"b\":[2]}"));
        assertEquals(List.of(), headers("null"));
        assertEquals(List.of(), headers("[]"));
    }

    /// Found by a fuzzer: the first two were null pointers.
    @ParameterizedTest
    @ValueSource(strings = {"[[\"key\"]]", "[{\"key\":[[],1]}]", "[1]", "7", "[{\"key\":null}]", "[{\"key\":{}}]"})
    void headersOfAnotherShapeAreRefused(String headers) {
        Failure refused = assertThrows(Failure.class, () -> headers(headers));
        assertEquals(1, refused.exit());
    }
}
