package moldau.trials.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.registry.store.SchemaStore;
import moldau.trials.backup.Site.Said;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Records and clients outlive a deleted `_schemas`, so the ids that they have must never mean other schemas.
@Tag("long")
@Tag("services")
class DeletedSchemasTest {
    private static final Map<String, String> KEEPS =
            Map.of("moldau.topic.undelete.hours", "24", "moldau.topic.undelete.min.free.percent", "0");

    @TempDir
    Path home;

    @Test
    void aRestoredRegistryLeavesOutTheIdsThatCameAfterTheBackup() throws IOException {
        Path backups = home.resolve("backups");
        try (var site = new Site(home, Map.of())) {
            int saved = register(site, "orders-value", "string");
            site.backUp(backups);
            int lost = register(site, "prices-value", "double");
            delete(site);

            site.run("restore", backups, "--topics", SchemaStore.TOPIC);

            assertTrue(register(site, "counts-value", "long") > lost);
            assertEquals(saved, register(site, "orders-value", "string"));

            // A copy under another name is no registry.
            site.run("restore", backups, "--topics", SchemaStore.TOPIC, "--as", "copy");
            List<String> copied = site.values("copy");
            assertEquals(site.values(SchemaStore.TOPIC).subList(0, copied.size()), copied);
            assertTrue(copied.getLast().contains("orders-value"), copied::toString);
        }
    }

    @Test
    void noNewRegistryBeginsWhileTheDeletedOneIsKept() throws IOException {
        try (var site = new Site(home, KEEPS)) {
            int first = register(site, "orders-value", "string");
            delete(site);

            Said said = site.say("schema", "add", "counts-value", schema("long"));

            assertTrue(said.exit() != 0 && said.err().contains("moldau topic undelete _schemas"), said::toString);
            assertNull(site.admin.topics().find(SchemaStore.TOPIC));
            site.run("topic", "undelete", SchemaStore.TOPIC);
            assertEquals(first + 1, register(site, "counts-value", "long"));

            site.run("topic", "delete", SchemaStore.TOPIC, "--purge", "--yes");
            Site.await("the deletion", () -> site.admin.topics().find(SchemaStore.TOPIC) == null);
            assertEquals(first, register(site, "prices-value", "double"));
        }
    }

    private static void delete(Site site) {
        site.admin.topics().delete(SchemaStore.TOPIC);
        Site.await("the deletion", () -> site.admin.topics().find(SchemaStore.TOPIC) == null);
    }

    private Path schema(String type) throws IOException {
        return Files.writeString(home.resolve(type + ".avsc"), "\"" + type + "\"");
    }

    private int register(Site site, String subject, String type) throws IOException {
        site.run("schema", "add", subject, schema(type));
        return new SchemaStore(() -> site.admin).current().latest(subject, false).id();
    }
}
