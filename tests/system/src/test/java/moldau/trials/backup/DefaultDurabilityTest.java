package moldau.trials.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the commands say of a durability that no topic sets itself.
@Tag("long")
@Tag("services")
class DefaultDurabilityTest {
    private static final Map<String, String> REPLICATED = Map.of("moldau.durability", "replicated");
    private static final String FLUSHING = "Flush to disk before the acknowledgement\n  broker 1\n";

    @TempDir
    Path home;

    @Test
    void aRestoredTopicStaysFlushedWhereTheDefaultWasLeft() throws IOException {
        Path backups = home.resolve("backups");
        try (var site = new Site(home.resolve("default"), Map.of())) {
            site.run("topic", "create", "orders");
            site.write("orders", "first");
            site.run("backup", backups);

            assertTrue(site.run("topic", "describe", "orders").contains("durability: fsync\n"));
            assertTrue(site.run("cluster", "extensions").contains(FLUSHING));
            assertFalse(site.say("restore", backups, "--topics", "orders", "--as", "again").toString()
                    .contains("gets the settings"));
        }
        try (var site = new Site(home.resolve("replicated"), REPLICATED)) {
            Site.Said restore = site.say("restore", backups);

            assertEquals(0, restore.exit(), restore::toString);
            assertTrue(site.run("topic", "describe", "orders").contains("durability: fsync\n"), restore::toString);
        }
    }

    @Test
    void anInternalTopicShowsFsyncAndRefusesReplicated() throws IOException {
        try (var site = new Site(home, REPLICATED)) {
            site.run("topic", "create", "orders");
            site.write("orders", "first");
            site.run("consume", "orders", "-g", "readers", "--from-beginning", "-n", 1);

            Site.Said change = site.say("topic", "alter", "__consumer_offsets", "-c", "moldau.durability=replicated");

            assertTrue(change.exit() != 0 && change.err().contains("is always flushed"), change::toString);
            assertTrue(site.run("topic", "describe", "__consumer_offsets").contains("durability: fsync\n"));
            assertTrue(site.run("topic", "describe", "orders").contains("durability: replicated\n"));
        }
    }
}
