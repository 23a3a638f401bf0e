package moldau.server.watch;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import moldau.base.os.DurableFile;
import moldau.status.Warning;

/// Stores the active warnings, so that a restarted node neither raises them twice nor forgets to resolve them. The file
/// exists only while there are warnings.
///
/// ```text
///   rule node since subject title      a line for each; the last two are URL-encoded
/// ```
record WarningsFile(Path directory) {
    static final String NAME = "moldau.warnings";
    private static final int BYTES_MAX = 4 << 20;

    /// Reads the saved warnings. One that is lost to a damaged line is raised again as new.
    List<Warning> read() {
        var open = new ArrayList<Warning>();
        try (var in = Files.newInputStream(directory.resolve(NAME))) {
            for (String line : new String(in.readNBytes(BYTES_MAX), StandardCharsets.UTF_8).lines().toList()) {
                String[] words = line.split(" ", -1);
                if (words.length != 5 || WarningRule.of(words[0]) == null) continue;
                open.add(new Warning(words[0], URLDecoder.decode(words[3], StandardCharsets.UTF_8),
                        Integer.parseInt(words[1]), URLDecoder.decode(words[4], StandardCharsets.UTF_8), "",
                        Long.parseLong(words[2])));
            }
        } catch (IOException | IllegalArgumentException _) {
            // Usually the file does not exist.
        }
        return open;
    }

    void write(List<Warning> open) throws IOException {
        if (open.isEmpty()) {
            Files.deleteIfExists(directory.resolve(NAME));
            return;
        }
        List<String> lines = open.stream().map(each -> each.rule() + " " + each.node() + " " + each.sinceMs() + " "
                + URLEncoder.encode(each.subject(), StandardCharsets.UTF_8) + " "
                + URLEncoder.encode(each.title(), StandardCharsets.UTF_8)).toList();
        DurableFile.PRIVATE.replace(directory.resolve(NAME), lines);
    }
}
