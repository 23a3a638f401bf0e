package moldau.streams.twin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// State directories of Kafka Streams are taken over, and given back.
@Tag("long")
@Tag("libraries")
class LegacyTest {
    private static final long RECORDS = 40;

    @TempDir
    private Path directory;

    @Test
    void whatApachesLeftIsFound() throws Exception {
        BiFunction<Path, Long, List<String>> ours = Twin.of(Legacy.class);

        assertEquals(new Legacy().apply(directory, RECORDS),
                ours.apply(directory.resolve("left"), 0L));
    }

    /// Apache's forget older versions when they open a versioned store anew, their own too.
    @Test
    void apachesFindInOursWhatTheyFindInTheirs() throws Exception {
        BiFunction<Path, Long, List<String>> ours = Twin.of(Legacy.class);
        Path apaches = directory.resolve("apaches");
        new Legacy().apply(apaches, RECORDS);
        ours.apply(directory, RECORDS);

        assertEquals(new Legacy().apply(apaches.resolve("left"), 0L),
                new Legacy().apply(directory.resolve("left"), 0L));
    }
}
