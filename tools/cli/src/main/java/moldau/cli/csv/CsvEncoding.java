package moldau.cli.csv;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// The character encoding of a file.
///
/// @param markBytes the length of the byte-order mark with which the file begins
public record CsvEncoding(Charset charset, int markBytes) {
    private static final Charset WESTERN = Charset.forName("windows-1252");
    private static final List<Map.Entry<String, String>> MARKS = List.of(
            Map.entry("efbbbf", "UTF-8"), Map.entry("fffe0000", "UTF-32LE"), Map.entry("0000feff", "UTF-32BE"),
            Map.entry("fffe", "UTF-16LE"), Map.entry("feff", "UTF-16BE"));
    private static final Map<String, String> OTHER_FORMATS = Map.of(
            "504b0304", "a ZIP archive or a spreadsheet (.xlsx, .ods): save the sheet as CSV",
            "d0cf11e0", "an Excel workbook (.xls): save the sheet as CSV",
            "1f8b", "compressed with gzip: unpack it, for example with zcat");
    /// Western European words seldom have this many letters outside ASCII in a row. Words of other scripts do.
    private static final int FOREIGN_RUN = 4;
    private static final int BUFFER_SIZE = 1 << 16;

    /// What decoding a whole file has shown.
    ///
    /// @param badLine the first line with bytes that are invalid; 0 if there is none
    /// @param hasOtherThanAscii whether valid characters outside ASCII were seen before that
    private record Trial(long badLine, boolean hasOtherThanAscii) {}

    /// @param given null to detect the encoding
    /// @param notice is told when the encoding is a guess
    public static CsvEncoding of(Path file, Charset given, Consumer<String> notice) throws IOException {
        CsvEncoding encoding = byFirstBytes(file, given);
        Trial trial = encoding.decodeAll(file);
        if (trial.badLine == 0) return encoding;
        var western = new CsvEncoding(WESTERN, 0);
        boolean isOpen = given == null && encoding.equals(new CsvEncoding(StandardCharsets.UTF_8, 0));
        if (isOpen && !trial.hasOtherThanAscii && western.decodeAll(file).badLine == 0 && !hasForeignWords(file)) {
            notice.accept("line " + trial.badLine + " is not UTF-8, so the file is read as windows-1252"
                    + " (Western European); --charset names another encoding");
            return western;
        }
        throw CsvProblems.at(trial.badLine, "the text is not valid " + encoding.charset.name())
                .hint("name the encoding", "--charset windows-1250, windows-1251, Shift_JIS, GB18030, ...");
    }

    private static CsvEncoding byFirstBytes(Path file, Charset given) throws IOException {
        String start;
        try (InputStream in = Files.newInputStream(file)) {
            start = HexFormat.of().formatHex(in.readNBytes(4));
        }
        for (var each : OTHER_FORMATS.entrySet()) {
            if (start.startsWith(each.getKey())) throw CsvProblems.of("the input is " + each.getValue());
        }
        for (var each : MARKS) {
            if (!start.startsWith(each.getKey())) continue;
            return new CsvEncoding(Charset.forName(each.getValue()), each.getKey().length() / 2);
        }
        Charset charset = given != null ? given : start.matches("..00..00") ? StandardCharsets.UTF_16LE
                : start.matches("00..00..") ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
        return new CsvEncoding(charset, 0);
    }

    private Trial decodeAll(Path file) throws IOException {
        CharsetDecoder decoder = charset.newDecoder();
        ByteBuffer bytes = ByteBuffer.allocate(BUFFER_SIZE);
        CharBuffer text = CharBuffer.allocate(2 * BUFFER_SIZE);
        long line = 1;
        boolean hasOtherThanAscii = false;
        char before = 0;
        try (FileChannel in = FileChannel.open(file).position(markBytes)) {
            for (boolean isLast = false; !isLast; bytes.compact(), text.clear()) {
                isLast = in.read(bytes) < 0;
                boolean isBad = decoder.decode(bytes.flip(), text, isLast).isError();
                for (text.flip(); text.hasRemaining(); ) {
                    char c = text.get();
                    if (c == 0) throw CsvProblems.at(line, "there is a zero byte, so this is not a text file");
                    if (c == '\r' || c == '\n' && before != '\r') line++;
                    hasOtherThanAscii |= c > Byte.MAX_VALUE;
                    before = c;
                }
                if (isBad) return new Trial(line, hasOtherThanAscii);
            }
        }
        return new Trial(0, hasOtherThanAscii);
    }

    private static boolean hasForeignWords(Path file) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            int run = 0;
            for (int b; run < FOREIGN_RUN && (b = in.read()) >= 0; ) run = b > Byte.MAX_VALUE ? run + 1 : 0;
            return run == FOREIGN_RUN;
        }
    }

    /// The text of the file, without its byte-order mark.
    public Reader open(Path file) throws IOException {
        InputStream in = Files.newInputStream(file);
        in.skipNBytes(markBytes);
        return new InputStreamReader(in, charset);
    }
}
