package moldau.tables.round;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// A file with keys that a `latest` table has deleted. The table's properties name these files, the oldest first.
///
/// @param latestTime of the records that deleted them, in microseconds
public record DeletedKeys(long rows, long bytes, long latestTime, long writtenMs, String location) {
    /// A deleted key is remembered for this long after the table has caught up.
    public static final long KEEP_MS = Duration.ofDays(7).toMillis();
    private static final String PROPERTY = "moldau.deleted-keys";

    public static List<DeletedKeys> of(Map<String, String> properties) {
        return properties.getOrDefault(PROPERTY, "").lines().map(line -> line.split(" ", 5))
                .map(parts -> new DeletedKeys(Long.parseLong(parts[0]), Long.parseLong(parts[1]),
                        Long.parseLong(parts[2]), Long.parseLong(parts[3]), parts[4])).toList();
    }

    public static Map<String, String> properties(List<DeletedKeys> files) {
        return Map.of(PROPERTY, files.stream().map(each -> each.rows + " " + each.bytes + " " + each.latestTime + " "
                + each.writtenMs + " " + each.location).collect(Collectors.joining("\n")));
    }
}
