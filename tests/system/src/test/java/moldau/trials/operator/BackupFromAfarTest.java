package moldau.trials.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.Endpoint;
import moldau.base.settings.Secret;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.ScramMechanism;
import moldau.wire.message.AddOffsetsToTxnRequest;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.InitProducerIdResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Backups and restores that run in another region than the clusters. Simulated time counts their round trips.
@Tag("long")
@Tag("slow")
@Tag("services")
class BackupFromAfarTest {
    private static final long TRIP_MS = 200;
    private static final String LOCATION = "s3://backups/far";
    /// A version of EndTxn that keeps the producer's epoch.
    private static final short SAME_EPOCH = 3;

    @TempDir
    Path files;
    private Workplace at;
    private OperatedSite west;
    private final List<Long> commitsMs = new ArrayList<>();

    @Test
    void tenTimesAsManyTopicsAndGroupsTakeNoMoreRoundTrips() {
        Map<String, Long> small = trips(4);
        Map<String, Long> large = trips(40);

        // A step may be repeated, because a broker has not heard of the one before.
        small.forEach((what, count) -> assertTrue(large.get(what) <= count + 4, what + ": " + small + ", " + large));
    }

    @Test
    void commitsWaitForLessThanASecondInAll() {
        populate(10);
        var init = InitProducerIdRequest.DEFAULT.withTransactionalId("payer").withTransactionTimeoutMs(60_000);
        Links links = west.admin.links();
        links.askAny(FindCoordinatorRequest.DEFAULT.withKeyType((byte) 1).withCoordinatorKeys(List.of("payer")),
                FindCoordinatorResponse.class);
        at.universe.run(2_000 * Workplace.MILLI);
        Endpoint coordinator = west.coordinator("__transaction_state", "payer");
        keepCommitting(coordinator, (InitProducerIdResponse) links.await(links.ask(coordinator, init)));

        Workplace.Said said = at.must(west, "backup", LOCATION, "--allow-unencrypted");

        assertFalse(said.err().contains("part of some transactions"), said::toString);
        long heldMs = commitsMs.stream().filter(each -> each > 50).mapToLong(each -> each).sum();
        assertTrue(heldMs > 0 && heldMs < 1_000, "commits waited for " + heldMs + " ms");
    }

    private void keepCommitting(Endpoint coordinator, InitProducerIdResponse id) {
        Links links = west.admin.links();
        var add = new AddOffsetsToTxnRequest("payer", id.producerId(), id.producerEpoch(), "group0");
        var end = new EndTxnRequest("payer", id.producerId(), id.producerEpoch(), true);
        long beganMs = links.nowMs();
        links.ask(coordinator, add).thenCompose(_ -> links.ask(coordinator, end, SAME_EPOCH)).thenRun(() -> {
            commitsMs.add(links.nowMs() - beganMs);
            at.universe.after(20 * Workplace.MILLI, () -> keepCommitting(coordinator, id));
        });
    }

    private Map<String, Long> trips(int topics) {
        populate(topics);
        OperatedSite east = at.otherThan(west);
        var trips = new LinkedHashMap<String, Long>();
        trips.put("first backup", trips(west, "backup", LOCATION, "--allow-unencrypted"));
        for (int i = 0; i < topics; i += 2) assertEquals(Errors.NONE, ProducerLoad.tryOnce(west, "topic" + i));
        trips.put("next backup", trips(west, "backup", LOCATION, "--allow-unencrypted"));
        for (int i = 0; i < topics; i += 2) create(east, "topic" + i);
        trips.put("restore", trips(east, "restore", LOCATION));
        trips.put("only offsets", trips(east, "restore", LOCATION, "--only", "offsets"));
        for (int i = 0; i < topics; i++) {
            var start = east.admin.shareOffsets().states(List.of("queue" + i)).await().get("queue" + i)
                    .get(new TopicPartition("topic" + i, 0));
            assertEquals(1, start.startOffset());
            for (OperatedSite each : at.sites) each.admin.groups().delete("queue" + i);
        }
        assertEquals(SiteReader.read(west.admin).facts(), SiteReader.read(east.admin).facts());
        return trips;
    }

    private long trips(OperatedSite site, String... words) {
        long beganMs = at.wallMs();
        at.must(site, words);
        return (at.wallMs() - beganMs) / TRIP_MS;
    }

    private void populate(int topics) {
        at = new Workplace(1, files, new TreeMap<>());
        west = at.sites.getFirst();
        var everyday = new EverydaySteps(at);
        for (int i = 0; i < topics; i++) {
            create(west, "topic" + i);
            assertEquals(Errors.NONE, ProducerLoad.tryOnce(west, "topic" + i));
            west.admin.groupOffsets().commit("group" + i, Map.of(new TopicPartition("topic" + i, 0), 1L));
            west.admin.configs().alter(AdminConfigs.GROUP, "group" + i,
                    List.of(new ConfigOp("consumer.session.timeout.ms", ConfigOp.SET, "50000")));
            west.admin.users().set("user" + i, ScramMechanism.SHA_256, 4096, new Secret("secret"));
            west.admin.shareOffsets().alter("queue" + i, Map.of(new TopicPartition("topic" + i, 0), 1L));
            everyday.addQuota(west);
        }
        var operator = at.universe.host("operator");
        at.sites.stream().flatMap(each -> each.hosts().stream())
                .forEach(each -> at.universe.fabric().lag(operator, each, TRIP_MS * Workplace.MILLI));
    }

    private void create(OperatedSite site, String topic) {
        site.admin.topics().create(new TopicSpec(topic, 2, (short) -1, Map.of()), false);
        at.universe.run(100 * Workplace.MILLI);
    }
}
