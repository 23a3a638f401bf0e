package moldau.trials.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import moldau.client.net.Links;
import moldau.trials.operator.Workplace.Said;
import moldau.wire.Uuid;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.InitProducerIdResponse;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The limits of a backup's cut and of a point in time, under an exactly-once application.
@Tag("long")
@Tag("services")
class ConsistentBackupTest {
    private static final String LOCATION = "s3://backups/west";

    private Workplace at;
    private OperatedSite west;
    private OperatedSite east;
    private ExactlyOnceLoad ledger;

    @BeforeEach
    void start(@TempDir Path files) {
        at = new Workplace(1, files, new TreeMap<>());
        west = new OperatedSite(at.universe, "north", 2);
        east = at.sites.getLast();
        ledger = new ExactlyOnceLoad(at);
        ledger.create(west);
        work(1_000);
    }

    private void work(long ms) {
        ledger.during(Integer.MAX_VALUE, 100, () -> at.universe.run(ms * Workplace.MILLI));
        at.universe.run(100 * Workplace.MILLI);
    }

    /// @return how many coordinators have settled
    private int pause(int durationMs) {
        Links links = west.admin.links();
        var request = WriteTxnMarkersRequest.DEFAULT.withPause(
                new WriteTxnMarkersRequest.Pause(new Uuid(1, 1), durationMs));
        return links.brokers().stream().map(each -> (WriteTxnMarkersResponse) links.await(links.ask(each, request)))
                .mapToInt(each -> each.paused().settled().size()).sum();
    }

    @Test
    void aBackupThatDiesHoldsCommitsBackForFiveSecondsAtMost() {
        long before = ledger.committed;
        assertEquals(2, pause(Integer.MAX_VALUE));

        ledger.during(5, 0, () -> {
            at.universe.run(4_900 * Workplace.MILLI);
            assertEquals(before, ledger.committed);
            at.universe.run(200 * Workplace.MILLI);
            assertTrue(ledger.committed > before);
        });

        assertEquals(0, pause(0), "a pause that has run out vouches for nothing");
    }

    @Test
    void aCommitThatCannotEndLeavesABackupThatSaysSo() {
        west.admin.topics().create(CreateTopicsRequest.Topic.DEFAULT.withName("offline").withNumPartitions(-1)
                .withReplicationFactor((short) -1)
                .withAssignments(List.of(new CreateTopicsRequest.Assignment(0, List.of(2)))), false);
        west.hosts().getLast().kill();
        at.universe.run(20_000 * Workplace.MILLI);
        Links links = west.admin.links();
        InitProducerIdResponse stuck = west.admin.transactions().fence("stuck");
        var join = AddPartitionsToTxnRequest.DEFAULT.withV3AndBelowTransactionalId("stuck")
                .withV3AndBelowProducerId(stuck.producerId()).withV3AndBelowProducerEpoch(stuck.producerEpoch())
                .withV3AndBelowTopics(List.of(new AddPartitionsToTxnRequest.Topic("offline", List.of(0))));
        for (var each : List.of(join, new EndTxnRequest("stuck", stuck.producerId(), stuck.producerEpoch(), true))) {
            links.await(links.ask(links.broker(1), each, (short) 3));
        }

        for (Said said : List.of(at.must(west, "backup", LOCATION, "--topics", ExactlyOnceLoad.LEDGER),
                at.runOffline(List.of("backup", "verify", LOCATION)), at.must(east, "restore", LOCATION))) {
            assertTrue(said.err().contains("only a part of some transactions"), said::toString);
        }
    }

    @Test
    void aPointInTimeSaysWhatItCannotGiveBack() {
        at.must(west, "backup", LOCATION);
        work(1_000);
        String between = "" + at.wallMs();
        work(2_000);
        at.must(west, "backup", LOCATION);

        String notes = at.must(east, "restore", LOCATION, "--until", between).err();

        for (String each : List.of("have older values in: balances\n", "as in a replay", "Transactions may be split")) {
            assertTrue(notes.contains(each), notes);
        }
    }

    @Test
    void aPointInTimeThatABackupHasNeedsNoWarning() {
        at.must(west, "backup", LOCATION);
        String then = "" + at.wallMs();
        at.universe.run(100 * Workplace.MILLI);
        work(1_000);
        at.must(west, "backup", LOCATION);

        assertEquals("", at.must(west, "restore", LOCATION, "--until", then, "--topics", ExactlyOnceLoad.LEDGER,
                "--as", "then").err());
    }
}
