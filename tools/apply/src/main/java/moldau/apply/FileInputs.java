package moldau.apply;

import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import moldau.base.Utf8Text;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/// The files and variables that a file can refer to.
///
/// @param file relative paths begin in its directory
public record FileInputs(Path file, Map<String, String> variables) {
    /// Twice what the schema registry can hold.
    private static final int BYTES_MAX = 128 << 20;

    /// Reads a YAML file, whose standard allows UTF-16 and UTF-32 behind a byte-order mark.
    static String yaml(InputStream in) throws IOException {
        var text = new StringWriter();
        try (var reader = new YamlUnicodeReader(new ByteArrayInputStream(bytes(in)))) {
            reader.transferTo(text);
        } catch (CharacterCodingException _) {
            throw new CharConversionException("it is not valid UTF-8; save it as UTF-8");
        }
        return withLineFeeds(text.toString());
    }

    private static byte[] bytes(InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(BYTES_MAX + 1);
        if (bytes.length > BYTES_MAX) throw new IOException("it is larger than " + (BYTES_MAX >> 20) + " MB");
        return bytes;
    }

    /// Normalizes the line endings, so that a checkout on Windows gives the same schemas and passwords.
    private static String withLineFeeds(String text) {
        return text.replaceAll("\r\n?", "\n");
    }

    public static String reason(Exception e) {
        return switch (e) {
            case NoSuchFileException it -> it.getFile() + " does not exist";
            case AccessDeniedException _ -> "permission denied";
            default -> e.getMessage();
        };
    }

    String read(YamlValue path) {
        try (InputStream in = Files.newInputStream(file.resolveSibling(path.text()))) {
            return withLineFeeds(Utf8Text.of(bytes(in)));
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
