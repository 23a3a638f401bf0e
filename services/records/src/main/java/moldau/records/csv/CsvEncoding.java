package moldau.records.csv;

import java.io.ByteArrayInputStream;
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
import moldau.base.Utf8Text;
import moldau.base.failure.Failure;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/// The character encoding of an imported file: the one that its byte-order mark names, or else the user's, or else
/// UTF-8. The mark is read by the YAML library, whose reader takes any text. FastCSV's would put replacement characters
/// in the place of invalid bytes.
public record CsvEncoding(Charset charset, boolean isMarked) {
    private static final int MARK_BYTES_MAX = 4;
    private static final int BUFFER_SIZE = 1 << 16;

    /// Refuses a file that is not valid text to its end.
    ///
    /// @param given null if the user has named none
    public static CsvEncoding of(Path file, Charset given) throws IOException {
        byte[] start;
        try (InputStream in = Files.newInputStream(file)) {
            start = in.readNBytes(MARK_BYTES_MAX);
        }
        var text = new YamlUnicodeReader(new ByteArrayInputStream(start));
        // The reader looks at the mark when it is first asked for characters.
        text.read(new char[0]);
        boolean isMarked = !text.getEncoding().equals(StandardCharsets.UTF_8)
                || Utf8Text.markLength(start, 0, start.length) > 0;
        var encoding = new CsvEncoding(isMarked || given == null ? text.getEncoding() : given, isMarked);
        encoding.check(file);
        return encoding;
    }

    /// Uses the decoder itself, because a reader does not tell in which line it has failed.
    private void check(Path file) throws IOException {
        CharsetDecoder decoder = charset.newDecoder();
        ByteBuffer bytes = ByteBuffer.allocate(BUFFER_SIZE);
        CharBuffer text = CharBuffer.allocate(2 * BUFFER_SIZE);
        long line = 1;
        char before = 0;
        try (FileChannel in = FileChannel.open(file)) {
            for (boolean isLast = false; !isLast; bytes.compact(), text.clear()) {
                isLast = in.read(bytes) < 0;
                boolean isBad = decoder.decode(bytes.flip(), text, isLast).isError();
                for (text.flip(); text.hasRemaining(); ) {
                    char c = text.get();
                    if (c == 0) throw refusal(line, "there is a zero byte, so this is no text in " + charset.name());
                    if (c == '\r' || c == '\n' && before != '\r') line++;
                    before = c;
                }
                if (isBad) throw refusal(line, "the text is not valid " + charset.name());
            }
        }
    }

    private Failure refusal(long line, String cause) {
        Failure failure = CsvProblems.at(line, cause);
        if (isMarked) return failure.hint("its byte-order mark names that encoding", "save the whole file as UTF-8");
        return failure.hint("save it as UTF-8, or name its encoding",
                "--charset windows-1252 (Western European), windows-1250 (Central European), UTF-16LE, Shift_JIS, ...");
    }

    /// The text of the file, without its byte-order mark.
    public Reader open(Path file) throws IOException {
        InputStream in = Files.newInputStream(file);
        return isMarked ? new YamlUnicodeReader(in) : new InputStreamReader(in, charset.newDecoder());
    }
}
