package moldau.trials.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import moldau.base.settings.Secret;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ConfigOp;
import moldau.wire.ScramMechanism;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cluster is backed up twice under load with a key, erased, and restored into a new one.
@Tag("long")
@Tag("services")
class DisasterTest {
    private static final List<String> TOPICS = List.of("orders", "payments", "prices", "archive", "emptied");
    private static final String SMALL_SEGMENTS = "internal.segment.bytes=2048";

    @TempDir
    Path home;

    @Test
    void recordsOffsetsGroupsUsersAndSchemasAreEqual() throws Exception {
        Path backups = home.resolve("backups");
        Path keys = new KeyFiles(home).storeConfig("first");
        Map<String, Object> before;
        List<String> ordersBefore;
        List<String> schemasBefore;
        String underLoad;
        try (var site = new Site(home.resolve("old"), Map.of())) {
            fill(site);
            var stop = new AtomicBoolean();
            var load = CompletableFuture.runAsync(() -> load(site, stop), Thread.ofPlatform()::start);
            for (int round = 1; round <= 2; round++) {
                long end = round * 60L;
                Site.await("load", () -> load.isDone() || end(site, "payments", 0) > end);
                site.run("backup", backups, "--store-config", keys);
            }
            stop.set(true);
            load.join();
            underLoad = Site.offline("backup", "ls", backups, "--store-config", keys).out().lines().toList().getLast()
                    .split(" ")[0];
            ordersBefore = site.records("orders", "read_uncommitted");
            Site.await("remote storage", () -> Site.files(site.data.resolve("archive-0"), "0000000000.log").isEmpty());
            site.run("backup", backups, "--store-config", keys);
            before = everything(site);
            schemasBefore = site.records("_schemas", "read_committed");
        }
        try (var site = new Site(home.resolve("new"), Map.of())) {
            assertTrue(site.run("restore", backups, "--store-config", keys)
                    .contains("6 topics, 2 groups, 1 user, "));

            assertEquals(before, everything(site));
            List<String> schemas = site.records("_schemas", "read_committed");
            assertEquals(schemasBefore, schemas.subList(0, schemas.size() - 1));
            assertTrue(schemas.getLast().matches(".*\\{\"highestIds\":\\{\"\\.\":\\d{7,8},.*"), schemas::toString);
            // The first producer of a new cluster has the id that the first producer of the old one had.
            long end = end(site, "archive", 0);
            site.write("archive", "after the restore");
            assertEquals(end + " after the restore", site.values("archive").getLast());
            assertEquals(0, Site.sayWith(site.as("alice", "secret"), "consume", "orders", "-n", 1,
                    "--from-beginning").exit());
            Site.await("the restored topic in remote storage", () -> !Site.files(site.remote, ".log").isEmpty());

            site.run("restore", backups, "--store-config", keys, "--backup", underLoad,
                    "--topics", "orders", "--as", "early-orders");
            List<String> early = site.records("early-orders", "read_uncommitted");
            assertTrue(early.size() >= 20, early::toString);
            assertEquals(ordersBefore.subList(0, early.size()), early);
            site.run("restore", backups, "--store-config", keys, "--backup", underLoad,
                    "--topics", "payments", "--as", "early-payments");
            assertTrue(site.values("early-payments").stream().allMatch(each -> each.endsWith("committed")));
        }
    }

    private static long end(Site site, String topic, int partition) {
        return site.admin.offsets().at(List.of(new TopicPartition(topic, partition)), AdminOffsets.LATEST)
                .values().iterator().next();
    }

    private void fill(Site site) throws IOException {
        site.run("topic", "create", "orders", "emptied", "--retention", "forever", "-c", "moldau.durability=fsync");
        site.run("topic", "create", "payments", "-p", 2);
        site.run("topic", "create", "prices", "--compact", "-c", SMALL_SEGMENTS,
                "-c", "min.cleanable.dirty.ratio=0.01");
        site.run("topic", "create", "archive", "-c", "remote.storage.enable=true", "-c", "local.retention.ms=1",
                "-c", SMALL_SEGMENTS);
        site.write("archive", IntStream.range(0, 80).mapToObj(i -> "file " + i).toArray(String[]::new));
        site.write("prices", IntStream.range(0, 80).mapToObj(i -> "item " + i % 7).toArray(String[]::new));
        Site.await("compaction", () -> site.values("prices").size() < 40);
        site.write("emptied", "a", "b", "c");
        site.write("orders", "first", "second", "third");
        site.admin.offsets().deleteRecords(
                Map.of(new TopicPartition("emptied", 0), 3L, new TopicPartition("orders", 0), 1L)).await().all();
        site.admin.groupOffsets().commitEach("billing", Map.of(
                new TopicPartition("orders", 0), new OffsetAndMetadata(2, Optional.of(0), "a note"),
                new TopicPartition("archive", 0), new OffsetAndMetadata(40)));
        site.admin.shareOffsets().alter("workers", Map.of(new TopicPartition("orders", 0), 2L));
        site.admin.configs().alter(AdminConfigs.GROUP, "workers",
                List.of(new ConfigOp("moldau.share.order.by.key", ConfigOp.SET, "true")));
        site.admin.configs().alter(AdminConfigs.BROKER, "",
                List.of(new ConfigOp("message.max.bytes", ConfigOp.SET, "2000000")));
        site.admin.users().set("alice", ScramMechanism.SHA_512, 4096, new Secret("secret"));
        site.run("acl", "grant", "alice", "read", "topic", "orders");
        site.run("quota", "set", "user", "alice", "--produce", "10MB");
        site.run("schema", "add", "orders-value", Files.writeString(home.resolve("order.avsc"), "\"string\""));
    }

    private static void load(Site site, AtomicBoolean stop) {
        try (Producer plain = Producer.open(site.client(Map.of("compression.type", "lz4")));
                Producer paying = Producer.open(site.client(Map.of("transactional.id", "till")))) {
            paying.initTransactions();
            for (int i = 0; !stop.get(); i++) {
                plain.send(Site.event("orders", 0, Event.NOW, "key", "order " + i));
                String fate = i % 3 == 0 ? "aborted" : "committed";
                for (int p = 0; p < 2; p++) paying.send(Site.event("payments", p, Event.NOW, "key", i + " " + fate));
                paying.flush();
                if (i % 3 == 0) paying.abortTransaction();
                else paying.commitTransaction();
            }
        }
    }

    private static Map<String, Object> everything(Site site) {
        // Uploads go on by themselves, and a topic's description says how far they are.
        Site.await("the last upload",
                () -> site.run("topic", "describe", "archive", "-o", "json").contains("\"lastTiered\":79"));
        var all = new TreeMap<String, Object>();
        for (String topic : TOPICS) {
            // Compaction goes on by itself, so only the last record of each key is certain.
            boolean isCompacted = topic.equals("prices");
            List<String> records = site.records(topic, "read_uncommitted");
            all.put("records of " + topic, isCompacted ? records.subList(records.size() - 7, records.size()) : records);
            if (!isCompacted) all.put("committed records of " + topic, site.records(topic, "read_committed"));
            all.put("offsets and settings of " + topic,
                    site.run("topic", "describe", topic, "-o", "json")
                            .replaceAll("\"(id|local\\w*|remote[A-Z]\\w*)\":[^,}]*", ""));
        }
        site.admin.groupOffsets().committed("billing")
                .forEach((partition, at) -> all.put("billing " + partition, at.offset() + " " + at.metadata()));
        site.admin.shareOffsets().starts("workers")
                .forEach((partition, at) -> all.put("workers " + partition, at.offset()));
        all.put("settings of _schemas", site.run("topic", "describe", "_schemas").split("PARTITION")[0]
                .replace(site.admin.topics().find("_schemas").topicId().toString(), ""));
        all.put("group setting",
                site.admin.configs().of(AdminConfigs.GROUP, "workers", List.of("moldau.share.order.by.key")));
        all.put("broker setting", site.admin.configs().of(AdminConfigs.BROKER, "", List.of("message.max.bytes")));
        for (String each : List.of("acl", "quota", "user", "schema")) all.put(each, site.run(each, "ls"));
        all.put("schema text", site.run("schema", "get", "orders-value"));
        return all;
    }
}
