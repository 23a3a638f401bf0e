package moldau.cli.topic;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.cli.terminal.Terminal;
import moldau.registry.json.JsonFields;
import moldau.registry.json.PlainJson;

/// The file that says how far an unfinished import has come. It exists from before the first record is sent until the
/// last is acknowledged. It is named after the topic's id and the first record, so that the import is recognized also
/// if its input was corrected, renamed or piped.
record ImportJournal(Path file) {
    /// @param records how many of the input's first records are known to be written
    /// @param digest of those records
    /// @param offsets by partition: whatever else was written lies at these offsets or behind them
    record Checkpoint(long records, long digest, Map<Integer, Long> offsets) {}

    static ImportJournal of(Terminal terminal, String topicId, long firstRecord) {
        String usual = Path.of(System.getProperty("user.home"), ".local", "state").toString();
        String state = terminal.environment().getOrDefault("XDG_STATE_HOME", "");
        return new ImportJournal(Path.of(state.isEmpty() ? usual : state, "moldau", "imports",
                topicId + "-" + HexFormat.of().toHexDigits(firstRecord) + ".json"));
    }

    /// @return null if no such import is unfinished
    Checkpoint read() {
        if (!Files.exists(file)) return null;
        try {
            JsonFields json = JsonFields.read(Files.readString(file));
            var offsets = new TreeMap<Integer, Long>();
            for (JsonFields each : json.objects("offsets")) {
                offsets.put(each.number("partition"), Long.valueOf(each.text("offset")));
            }
            return new Checkpoint(Long.parseLong(json.text("records")), Long.parseLong(json.text("digest")), offsets);
        } catch (NoSuchFileException e) {
            return null;
        } catch (IOException | IllegalArgumentException e) {
            throw obstacle("its journal cannot be read: " + e.getMessage());
        }
    }

    /// A crash leaves either the old checkpoint or the new one.
    void write(Checkpoint checkpoint) throws IOException {
        List<?> offsets = checkpoint.offsets.entrySet().stream()
                .map(each -> PlainJson.object("partition", each.getKey(), "offset", "" + each.getValue())).toList();
        Path next = Files.createTempFile(Files.createDirectories(file.getParent()), "next-", ".json");
        Files.writeString(next, PlainJson.write(PlainJson.object("records", "" + checkpoint.records,
                "digest", "" + checkpoint.digest, "offsets", offsets)), StandardOpenOption.SYNC);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    void delete() throws IOException {
        Files.deleteIfExists(file);
    }

    Failure obstacle(String cause) {
        return Failure.of(Exit.FAILED, "M-2017 INPUT_DOES_NOT_FIT",
                        "an earlier import of this input stopped midway, and cannot be resumed: " + cause)
                .hint("to write all records again", "delete " + file);
    }
}
