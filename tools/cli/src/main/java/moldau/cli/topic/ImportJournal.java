package moldau.cli.topic;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.os.DurableFile;
import moldau.cli.terminal.Terminal;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;

/// The file that says how far an unfinished import has come. It exists from before the first record is sent until the
/// last is acknowledged. It is named after the topic's id and the first two records. One of those is enough to
/// recognize the import, so its input may be corrected, renamed or piped.
record ImportJournal(Path file) {
    private static final String STATE = ".local/state";

    /// @param records how many of the input's first records are known to be written
    /// @param digest the hash of those records
    /// @param offsets the end offset of each partition at the checkpoint. Later records are at or after it.
    /// @param next the hashes of the records that may be sent before the next checkpoint, as far as they are known
    record Checkpoint(long records, long digest, Map<Integer, Long> offsets, long[] next) {}

    /// Finds an import's journal by the hashes of the keys and values of its first two records. If the input has only
    /// one record, both hashes are equal.
    static ImportJournal of(Terminal terminal, String topicId, long first, long second) {
        String state = terminal.environment().getOrDefault("XDG_STATE_HOME", "");
        if (!state.isEmpty()) return in(Path.of(state), topicId, first, second);
        String home = terminal.environment().getOrDefault("HOME", "");
        return in(Path.of(home.isEmpty() ? System.getProperty("user.home") : home, STATE), topicId, first, second);
    }

    private static ImportJournal in(Path state, String topicId, long first, long second) {
        Path directory = state.resolve("moldau").resolve("imports");
        String start = topicId + "-" + HexFormat.of().toHexDigits(first);
        String end = "-" + HexFormat.of().toHexDigits(second) + ".json";
        Path own = directory.resolve(start + end);
        String[] all = directory.toFile().list();
        if (all == null || Files.exists(own)) return new ImportJournal(own);
        return new ImportJournal(Arrays.stream(all).sorted()
                .filter(each -> each.startsWith(start) || each.startsWith(topicId) && each.endsWith(end))
                .findFirst().map(directory::resolve).orElse(own));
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
            LongBuffer hashes = ByteBuffer.wrap(Base64.getDecoder().decode(json.text("next"))).asLongBuffer();
            var next = new long[hashes.remaining()];
            hashes.get(next);
            return new Checkpoint(Long.parseLong(json.text("records")), Long.parseLong(json.text("digest")), offsets,
                    next);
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
        ByteBuffer hashes = ByteBuffer.allocate(checkpoint.next.length * Long.BYTES);
        hashes.asLongBuffer().put(checkpoint.next);
        DurableFile.PRIVATE.createDirectories(file.getParent());
        DurableFile.SECRET.replace(file, PlainJson.write(PlainJson.object("records", "" + checkpoint.records,
                "digest", "" + checkpoint.digest, "offsets", offsets,
                "next", Base64.getEncoder().encodeToString(hashes.array()))));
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
