package moldau.records.csv;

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

    private final Path file;
    private final Charset charset;
    /// Whether the replacement characters that were read are the file's own.
    private boolean hasReplacements;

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

    /// Whether the first line ends with LF alone. A CR in a cell of such a file is no part of a line break of Windows.
    boolean endsLinesWithFeed() throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            int next = in.read();
            while (next >= 0 && next != '\n' && next != '\r') next = in.read();
            return next == '\n';
        }
    }
}
