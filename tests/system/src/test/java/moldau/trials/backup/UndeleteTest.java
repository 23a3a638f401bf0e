package moldau.trials.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.base.settings.Secret;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ConfigOp;
import moldau.trials.backup.Site.Said;
import moldau.wire.ScramMechanism;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `moldau topic undelete` on a real node. The simulator's shape `undeleting` adds replicas and faults.
@Tag("long")
@Tag("services")
@Tag("moldau.broker.storage")
class UndeleteTest {
    private static final Map<String, String> KEEPS =
            Map.of("moldau.topic.undelete.hours", "24", "moldau.topic.undelete.min.free.percent", "0");
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    Path home;

    @Test
    void aTopicComesBackAfterItsNameWasTakenAndTheNodeRestarted() throws IOException {
        String described;
        String id;
        try (var site = new Site(home, KEEPS);
                Producer committing = Producer.open(site.client(Map.of("transactional.id", "committing")));
                Producer aborting = Producer.open(site.client(Map.of("transactional.id", "aborting")))) {
            site.run("topic", "create", "orders", "--retention", "30d", "-c", "moldau.durability=fsync");
            site.write("orders", "trimmed", "kept");
            site.admin.offsets().deleteRecords(Map.of(ORDERS, 1L)).await().all();
            site.admin.groupOffsets().commit("billing", Map.of(ORDERS, 2L));
            site.admin.shareOffsets().alter("workers", Map.of(ORDERS, 2L));
            begin(committing, "committed");
            begin(aborting, "aborted");
            described = site.run("topic", "describe", "orders").split("PARTITION")[0];
            id = site.admin.topics().find("orders").topicId().toString();

            assertTrue(site.say("topic", "delete", "orders", "--yes").err().contains("moldau topic undelete orders"));
            assertEquals(Map.of(), site.admin.groupOffsets().committed("billing"));
            committing.commitTransaction();
            aborting.abortTransaction();
            Site.await("both transactions", () -> !site.run("txn", "ls").contains("Prepare"));
            site.run("topic", "create", "orders");
            assertEquals(0, site.admin.groupOffsets().committed("billing").get(ORDERS).offset());
            site.write("orders", "of the namesake");
            site.admin.groupOffsets().commit("billing", Map.of(ORDERS, 1L));
            assertTrue(site.say("topic", "undelete", "orders").err().contains("--id " + id));
        }
        try (var site = new Site(home, KEEPS)) {
            site.run("topic", "delete", "orders", "--yes");
            site.run("topic", "undelete", "orders", "--id", id);

            assertEquals(List.of("1 kept", "2 committed"), site.values("orders"));
            assertEquals(described, site.run("topic", "describe", "orders").split("PARTITION")[0]);
            assertEquals(2, site.admin.groupOffsets().committed("billing").get(ORDERS).offset());
            assertEquals(2, site.admin.shareOffsets().starts("workers").get(ORDERS).offset());

            site.run("topic", "delete", "orders", "--purge", "--yes");
            assertEquals("", site.run("topic", "undelete", "-o", "json"));
            assertEquals(3, site.say("topic", "undelete", "orders").exit());
            Site.await("the removal of the namesake", () -> Site.files(site.data, "moldau-deleted").isEmpty());
        }
    }

    private static void begin(Producer producer, String value) {
        producer.initTransactions();
        producer.send(Site.event("orders", 0, Event.NOW, "key", value)).join();
    }

    @Test
    void theReportBeforeASwitchToApacheKafkaNamesDeletedTopicsAndRestores() throws IOException {
        try (var site = new Site(home, KEEPS)) {
            site.run("topic", "create", "orders");
            site.run("topic", "delete", "orders", "--yes");
            site.run("topic", "create", "half", "-c", "moldau.restore.from=a-backup");

            String report = site.run("cluster", "extensions");

            assertTrue(report.contains("Deleted topics that can be undeleted\n  topic orders\n"), report);
            assertTrue(report.contains("Unfinished restores\n  topic half: "), report);
        }
    }

    @Test
    void onlyWhoMayDeletePurgesAndAFillingDiskDoes() throws IOException {
        try (var site = new Site(home, KEEPS)) {
            site.admin.users().set("viewer", ScramMechanism.SHA_512, 4096, new Secret("secret"));
            site.run("acl", "grant", "viewer", "describe", "topic", "orders");
            site.run("topic", "create", "orders", "secrets");
            site.run("topic", "delete", "orders", "secrets", "--yes");
            Map<String, String> viewer = site.as("viewer", "secret");

            Said listed = Site.sayWith(viewer, "topic", "undelete");
            assertTrue(listed.out().contains("orders") && !listed.out().contains("secrets"), listed::toString);
            assertEquals(5, Site.sayWith(viewer, "topic", "undelete", "orders").exit());
            assertEquals(5, Site.sayWith(viewer, "topic", "delete", "orders", "--purge", "--yes").exit());
            assertEquals(2, site.admin.trash().list().size());

            site.admin.configs().alter(AdminConfigs.BROKER, "", List.of(
                    new ConfigOp("moldau.topic.undelete.min.free.percent", ConfigOp.SET, "100")));
            Site.await("the purge", () -> Site.files(site.data, "-delete").isEmpty());
            assertEquals(List.of(), site.admin.trash().list());
        }
    }
}
