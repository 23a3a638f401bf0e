package moldau.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LinesTest {
    @Test
    void linesEndAtLineFeedsWithOrWithoutAReturn() {
        assertSplit(List.of("one", "", "twö", "a\rb", "last"), "one\r\n\ntwö\na\rb\nlast", null);
        assertSplit(List.of(), "", null);
    }

    @Test
    void aTextWithoutLineFeedsEndsItsLinesAtReturns() {
        assertSplit(List.of("one", "two"), "one\rtwo\r", null);
    }

    @Test
    void aLineEndIsFoundAtEveryDistance() {
        List<String> lines = IntStream.range(0, 600).mapToObj(size -> "ċ\013".repeat(size / 3) + "x".repeat(size % 3))
                .toList();

        assertSplit(lines, String.join("\n", lines), null);
    }

    @Test
    void aLineMayBeLongerThanWhatIsReadAtOnce() {
        String line = "x".repeat(300_000);

        assertSplit(List.of("a", line, "b"), "a\n" + line + "\r\nb\n", null);
    }

    @Test
    void delimitersDoNotOverlapAndKeepReturns() {
        assertSplit(List.of("a;b\r", ";c", ""), "a;b\r;;;c;;;;", ";;");
        assertSplit(List.of("a<", "->"), "a<<->->", "<->");
    }

    @Test
    void anEmptyDelimiterTakesEvenAnEmptyInputAsOneRecord() {
        assertSplit(List.of("a\nb\r\n"), "a\nb\r\n", "");
        assertSplit(List.of(""), "", "");
    }

    @Test
    void aPeekConsumesNothingAndOnlyADrainedInputMayWait() {
        var lines = new Lines(new ByteArrayInputStream("a\nb\n".getBytes(UTF_8)));

        lines.next();
        assertEquals("b\n", new String(lines.peek(), UTF_8));
        assertFalse(lines.mayWait());
        assertEquals("b", new String(lines.next(), UTF_8));
        assertTrue(lines.mayWait());
    }

    /// The result must not depend on the pieces in which the input arrives.
    private static void assertSplit(List<String> expected, String input, String delimiter) {
        for (int pieceSize : List.of(1, 13, Integer.MAX_VALUE)) {
            var lines = new Lines(inPieces(input, pieceSize), delimiter == null ? null : delimiter.getBytes(UTF_8));
            var found = new ArrayList<String>();
            for (byte[] line; (line = lines.next()) != null; ) found.add(new String(line, UTF_8));
            assertEquals(expected, found, "in pieces of " + pieceSize);
        }
    }

    private static InputStream inPieces(String input, int pieceSize) {
        return new ByteArrayInputStream(input.getBytes(UTF_8)) {
            @Override
            public int read(byte[] into, int from, int length) {
                return super.read(into, from, Math.min(length, pieceSize));
            }
        };
    }
}
