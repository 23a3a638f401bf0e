package moldau.records.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import de.siegmar.fastcsv.reader.CsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvReader;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import moldau.records.input.InputProblems;

/// A CSV file as text, in the encoding that its byte-order mark names, or else in the given one.
final class CsvText {
    /// Stands for bytes that are no text in their encoding.
    static final char REPLACEMENT = '\ufffd';
    private static final int BLOCK_BYTES = 64 << 10;

    private final Path file;
    private final Charset charset;
    /// Whether the replacement characters that were read are the file's own.
    private boolean hasReplacements;
    /// Null until it is asked for.
    private Boolean needsRelaxedParser;

    CsvText(Path file, Charset charset) {
        this.file = file;
        this.charset = charset;
    }

    <T> CsvReader<T> open(CsvReader.CsvReaderBuilder builder, CsvCallbackHandler<T> handler) throws IOException {
        return builder.detectBomHeader(true).build(handler, file, charset);
    }

    /// Refuses a cell that was no text. FastCSV reads invalid bytes as the replacement character.
    void check(long line, CsvCell cell) {
        if (cell.contains('\0')) {
            throw InputProblems.ofEncoding(
                    InputProblems.at(line, "there is a zero byte, so this is no text in " + charset));
        }
        if (hasReplacements || !cell.contains(REPLACEMENT)) return;
        hasReplacements = charset.name().startsWith("UTF") && isValid();
        if (hasReplacements) return;
        throw InputProblems.ofEncoding(InputProblems.at(line, "the text is not valid " + charset))
                .hint("if it has a byte-order mark", "it is not valid in the encoding which that names");
    }

    private boolean isValid() {
        try (Reader strict = Files.newBufferedReader(file, charset)) {
            strict.transferTo(Writer.nullWriter());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /// Whether the file may have spaces around the quotes of a cell, which FastCSV's strict parser refuses, or a CR
    /// without an LF, after which it miscounts lines. Its relaxed parser costs much more than this look at the bytes.
    boolean needsRelaxedParser() throws IOException {
        if (needsRelaxedParser == null) needsRelaxedParser = !charset.equals(UTF_8) || hasLooseBytes();
        return needsRelaxedParser;
    }

    /// In a file whose mark names UTF-16 or UTF-32, each quote has a zero byte beside it.
    private boolean hasLooseBytes() throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            // The first byte is the last one of the block before.
            var block = new byte[BLOCK_BYTES];
            block[0] = '\n';
            for (int count; (count = in.read(block, 1, block.length - 1)) > 0; block[0] = block[count]) {
                if (hasLoosePair(block, count)) return true;
            }
            return false;
        }
    }

    private static boolean hasLoosePair(byte[] bytes, int pairs) {
        for (int i = 0; i < pairs; i++) {
            if (bytes[i] == '\r' && bytes[i + 1] != '\n') return true;
            if (bytes[i] == '"' && isPadding(bytes[i + 1]) || bytes[i + 1] == '"' && isPadding(bytes[i])) return true;
        }
        return false;
    }

    private static boolean isPadding(byte each) {
        return each >= 0 && each <= ' ' && each != '\r' && each != '\n';
    }

    /// Whether the first line ends with LF alone. A CR in a cell of such a file is no part of a line break of Windows.
    boolean endsLinesWithFeed() throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            int next = in.read();
            while (next >= 0 && next != '\n' && next != '\r') next = in.read();
            return next == '\n';
        }
    }
}
