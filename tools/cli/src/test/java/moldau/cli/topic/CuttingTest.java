package moldau.cli.topic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import moldau.base.failure.Failure;
import moldau.cli.options.Grammar;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CuttingTest {
    private static final Grammar GRAMMAR = new Grammar("produce");

    private static Cutting.Parts cut(String format, String line) {
        return new Cutting(Format.parse(format, GRAMMAR), GRAMMAR).of(line.getBytes(UTF_8), ms -> ms);
    }

    @Test
    void everyFieldOfAnEventIsReadWhereItStands() {
        var parts = cut("%p %d{iso} %h{hex} %k:%v\\n", "3 2026-01-02T03:04:05Z a=31,ü=32 schlüssel:a b");

        assertEquals(3, parts.partition());
        assertEquals(1_767_323_045_000L, parts.timestampMs());
        assertEquals("ü", parts.headers().get(1).key());
        assertEquals('2', parts.headers().get(1).value().get(0));
        assertArrayEquals("schlüssel".getBytes(UTF_8), parts.key());
        assertArrayEquals("a b".getBytes(UTF_8), parts.value());
    }

    @ParameterizedTest
    @ValueSource(strings = {"%o %v", "%t", "%V", "%k%v", "%v %v", "%d{HH:mm} %v", "%v{hax}", "%p{hex}"})
    void whatCannotBeWrittenIsRefusedBeforeAnythingIs(String format) {
        assertThrows(Failure.class, () -> cut(format, "x"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"x 1 v", "-1 1 v", "4294967296 1 v", "1 yesterday v", "1"})
    void aLineThatDoesNotFitIsRefused(String line) {
        assertThrows(Cutting.Misfit.class, () -> cut("%p %d %v", line));
    }

    @Test
    void nothingIsLeftOver() {
        assertThrows(Cutting.Misfit.class, () -> cut("%k,", "a,b"));
    }
}
