package moldau.cli.topic;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.base.Utf8Text;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.terminal.Lines;
import moldau.cli.topic.InputFiles.LineBreaks;

/// Recognizes an input that is no text. Cut at its line breaks, it would become records that nobody can read.
final class BinaryInput {
    static final int EXAMINED_BYTES = 8 << 10;

    private static final String SAVE_AS_TEXT = "save it as CSV or JSON Lines, and use --csv or --json-values";
    private static final String UNPACK = "unpack it first";

    /// @param start its first bytes, each as one character
    private record Kind(String name, Pattern start, String remedy) {
        Kind(String name, String start, String remedy) {
            this(name, Pattern.compile(start, Pattern.DOTALL), remedy);
        }
    }

    private static final List<Kind> KINDS = List.of(
            new Kind("a Parquet file", "PAR1[\\x00-\\x08\\x0e-\\x1f]", SAVE_AS_TEXT),
            new Kind("an Avro container file", "Obj\\x01", SAVE_AS_TEXT),
            new Kind("an Arrow or Feather file", "ARROW1\\x00", SAVE_AS_TEXT),
            new Kind("an SQLite database", "SQLite format 3\\x00", SAVE_AS_TEXT),
            new Kind("an Excel or other Office file", "\\xd0\\xcf\\x11\\xe0", SAVE_AS_TEXT),
            new Kind("a ZIP archive or an Excel workbook", "PK\\x03\\x04", "unpack it, or " + SAVE_AS_TEXT),
            new Kind("compressed with Zstandard", "\\x28\\xb5\\x2f\\xfd", UNPACK),
            new Kind("compressed with xz", "\\xfd7zXZ\\x00", UNPACK),
            new Kind("compressed with bzip2", "BZh[1-9]1AY&SY", UNPACK),
            new Kind("compressed with LZ4", "\\x04\\x22\\x4d\\x18", UNPACK),
            new Kind("a tar archive", ".{257}ustar[\\x00 ][0 ]", UNPACK),
            new Kind("a PDF file", "%PDF-\\d", null),
            new Kind("an image", "\\x89PNG|\\xff\\xd8\\xff[\\xe0-\\xef]", null));
    private static final Pattern CONTROL = Pattern.compile("[\\x01-\\x08\\x0e-\\x1a]");

    private BinaryInput() {}

    /// Refuses an input that begins as a known binary format does.
    ///
    /// @param name null for standard input
    static void refuseFormat(byte[] start, String name) {
        if (!(kind(start) instanceof Kind kind)) return;
        Failure failure = refusal(name, kind.name);
        throw kind.remedy == null ? failure : failure.hint("to send what it contains", kind.remedy);
    }

    private static Kind kind(byte[] start) {
        String text = characters(start);
        return KINDS.stream().filter(each -> each.start.matcher(text).lookingAt()).findFirst().orElse(null);
    }

    /// Refuses a file whose lines are no records. One without a line break stays whole, and one of an unknown format
    /// that ends with a line break has been written as lines of binary records.
    ///
    /// @param breaks reads the whole file
    static void refuseLines(byte[] start, String name, Supplier<LineBreaks> breaks) {
        refuseUtf16(start, name);
        if (kind(start) != null) {
            if (breaks.get() != LineBreaks.NONE) refuseFormat(start, name);
        } else if (isData(characters(start)) && breaks.get() == LineBreaks.ONLY_INSIDE) {
            throw dataRefusal(name);
        }
    }

    /// As [#refuseLines], for a pipe, of which only the first line and what has arrived with it can be examined.
    ///
    /// @param isPlain whether each line is to be a value as it is
    static void refusePiped(byte[] first, Lines rest, boolean isPlain, String name) {
        boolean isBinary = kind(first) != null || isPlain && isData(characters(first));
        byte[] next = isBinary || !rest.mayWait() ? rest.peek() : new byte[0];
        if (next.length == 0) return;
        refuseFormat(first, name);
        if (isPlain && isData(characters(first) + "\n" + characters(next))) throw dataRefusal(name);
    }

    private static Failure dataRefusal(String name) {
        return refusal(name, "binary data").hint("to cut it at line breaks all the same", "-D '\\n'");
    }

    /// @param name null for standard input
    static void refuseUtf16(byte[] start, String name) {
        if (!Utf8Text.isUtf16(start)) return;
        throw Failure.of(Exit.FAILED, "M-2017 INPUT_DOES_NOT_FIT",
                (name == null ? "the input" : name) + " " + Utf8Text.UTF_16_REFUSAL)
                .hint("to send it as one record", "--whole");
    }

    /// Lines that begin with a zero byte are records of a registry's serializer.
    private static boolean isData(String text) {
        return CONTROL.matcher(text).find() && Stream.of(text.split("\n")).anyMatch(each -> each.indexOf(0) > 0);
    }

    private static String characters(byte[] bytes) {
        return new String(bytes, 0, Math.min(bytes.length, EXAMINED_BYTES), StandardCharsets.ISO_8859_1);
    }

    private static Failure refusal(String name, String what) {
        return Failure.of(Exit.FAILED, "M-2017 INPUT_DOES_NOT_FIT", (name == null ? "the input" : name) + " is " + what
                + ", so its lines are no records").hint("to send it as one record", "--whole");
    }
}
