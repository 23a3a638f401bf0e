package moldau.registry.rest;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Remembers who has lately sent the text of which imported `.proto` file. A serializer does that just before it
/// registers the schema that imports the file. From then on that schema's reference is its permission. Thread-safe.
final class ShownFiles {
    private static final int COUNT_MAX = 10_000;
    private static final long LIFE_NANOS = Duration.ofHours(1).toNanos();

    private record Shown(String user, String subject) {}

    /// When each was last shown, the oldest first.
    private final SequencedMap<Shown, Long> nanos = new LinkedHashMap<>();

    synchronized void add(String user, String subject) {
        nanos.putLast(new Shown(user, subject), System.nanoTime());
        if (nanos.size() > COUNT_MAX) nanos.pollFirstEntry();
    }

    synchronized boolean has(String user, String subject) {
        return nanos.get(new Shown(user, subject)) instanceof Long at && System.nanoTime() - at < LIFE_NANOS;
    }
}
