package moldau.apply;

import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import moldau.base.Utf8Text;
import moldau.base.failure.InputLimit;
import moldau.base.os.WholeFile;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/// The files and variables that a file can refer to.
///
/// @param file relative paths begin in its directory
public record FileInputs(Path file, Map<String, String> variables) {
    /// Reads a YAML file, whose standard allows UTF-16 and UTF-32 behind a byte-order mark.
    static String yaml(InputStream in) throws IOException {
        return withLineFeeds(Utf8Text.withoutMark(decoded(InputLimit.YAML_FILE.readAll(in))));
    }

    /// The library only finds the encoding and checks the bytes, because a growing copy would not fit the heap.
    private static String decoded(byte[] yaml) throws IOException {
        try (var reader = new YamlUnicodeReader(new ByteArrayInputStream(yaml))) {
            reader.transferTo(Writer.nullWriter());
            return new String(yaml, reader.getEncoding());
        } catch (CharacterCodingException _) {
            throw new CharConversionException("it is not valid UTF-8; save it as UTF-8");
        }
    }

    /// Normalizes the line endings, so that a checkout on Windows gives the same schemas and passwords.
    private static String withLineFeeds(String text) {
        return text.replace("\r\n", "\n").replace('\r', '\n');
    }

    public static String reason(Exception e) {
        return switch (e) {
            case NoSuchFileException it -> it.getFile() + " does not exist";
            case AccessDeniedException _ -> "permission denied";
            default -> e.getMessage();
        };
    }

    String read(YamlValue path, InputLimit limit) {
        try {
            return withLineFeeds(Utf8Text.of(WholeFile.read(file.resolveSibling(path.text()), limit)));
        } catch (IOException | InvalidPathException e) {
            throw path.problem(path.text() + " cannot be read: " + reason(e));
        }
    }

    String variable(YamlValue name) {
        if (variables.get(name.text()) instanceof String value) return value;
        throw name.problem("the variable " + name.text() + " is not set");
    }

    /// Omits the environment variables, because they can hold passwords.
    @Override
    public String toString() {
        return file.toString();
    }
}
