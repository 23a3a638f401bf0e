package moldau.cli.kafka.tool;

import java.io.CharConversionException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import moldau.base.Utf8Text;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.base.os.WholeFile;

/// Reads the text file that an option of one of Kafka's tools names, and fails in Kafka's words.
public final class ToolFile {
    private ToolFile() {}

    /// @return the text in UTF-8, without a byte-order mark
    public static byte[] read(String file) {
        try {
            return Utf8Text.of(WholeFile.read(Path.of(file), InputLimit.COMMAND_FILE)).getBytes(StandardCharsets.UTF_8);
        } catch (CharConversionException | InputLimit.Exceeded e) {
            throw Failure.of(Exit.FAILED, "", "Unable to read file " + file + ": " + e.getMessage());
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "", "Unable to read file " + file);
        }
    }
}
