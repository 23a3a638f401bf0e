package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.Witness;
import moldau.base.sim.SimDisk;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.engine.producer.PlainProducer;
import moldau.log.LogName;
import moldau.log.Logs;
import moldau.wire.Uuid;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DeleteRecordsRequest;
import moldau.wire.message.DeleteTopicsRequest;
import org.junit.jupiter.api.Test;

/// What a broker that starts again must not believe of the metadata it finds.
class BrokerRestartTest extends OneBrokerFixture {
    private static final String TOPIC = "orders";

    /// What it finds is older than the logs, as after a power cut or where the newest snapshot was some time
    /// ago: what that tells was true, and is not.
    @Test
    void aLogOfATopicThatWasMadeAnewStaysInUse() {
        startController();
        startBroker();
        openLinks();
        create();
        universe.run(SECOND);
        SimDisk before = host.disk(META).copy();
        ask(DeleteTopicsRequest.DEFAULT
                .withTopics(List.of(new DeleteTopicsRequest.Topic(TOPIC, Uuid.ZERO)))
                .withTimeoutMs(10_000));
        create();
        send();
        host.kill();
        host.replace(before);

        startBroker();

        assertEquals(List.of(LogName.Kind.LIVE), kinds());
        assertTrue(bytes() > 0, "its record is gone");
    }

    /// Of what it led before it may have lost something, and others not.
    @Test
    void aNewProcessDoesNotGoOnLeadingInTheEpochOfTheOneBefore() {
        var led = new ArrayList<Long>();
        universe.witness(new Witness() {
            @Override
            public void saw(String what, Object subject, long highWatermark, long epoch) {
                if (what.equals("leads")) led.add(epoch);
            }
        });
        startController();
        startBroker();
        openLinks();
        create();
        await(() -> led.size() == 1);
        host.kill();

        startBroker();
        await(() -> led.size() > 1);

        assertEquals(2, led.size());
        assertTrue(led.getLast() > led.getFirst(), led.toString());
    }

    /// The controller ignores the failure of a broker's last log directory, so only the broker's end moves its leaders.
    @Test
    void aBrokerWhoseOnlyDataDiskFailsEndsAlthoughItsMetadataDiskWorks() {
        failDataDisk();

        await(broker.broken()::isDone);
    }

    @Test
    void aDiskThatFailedAndWorksAgainIsRecoveredAndKeepsItsStartOffsets() {
        failDataDisk();
        host.disk(DATA).ills().heal();

        var stopped = new CompletableFuture<Void>();
        broker.retire(() -> stopped.complete(null));
        await(stopped::isDone);

        Logs.Inventory found = new Logs(host.disk(DATA)).takeInventory();
        assertEquals(List.of(1L), List.copyOf(found.startOffsets().values()));
        assertFalse(found.isClean());
    }

    private void failDataDisk() {
        startController();
        startBroker();
        openLinks();
        create();
        send();
        ask(new DeleteRecordsRequest(List.of(new DeleteRecordsRequest.Topic(TOPIC,
                List.of(new DeleteRecordsRequest.Partition(0, 1)))), 10_000));
        host.disk(DATA).ills().failsWrites(true);
        beginSend();
        universe.run(SECOND);
    }

    private void create() {
        ask(CreateTopicsRequest.DEFAULT
                .withTopics(List.of(CreateTopicsRequest.Topic.DEFAULT.withName(TOPIC)
                        .withNumPartitions(1).withReplicationFactor((short) 1)))
                .withTimeoutMs(10_000));
        // The controller's response can overtake the metadata, and the producer asks for it only once.
        await(() -> broker.image().topic(TOPIC) != null && broker.appliedEnd() >= broker.imageEnd());
    }

    private void send() {
        var sent = beginSend();
        await(sent::isDone);
        sent.join();
    }

    private CompletableFuture<?> beginSend() {
        Producer producer = PlainProducer.open(clients, Map.of("bootstrap.servers", "broker:9092"));
        producer.learn(TOPIC);
        await(() -> producer.knows(TOPIC));
        return producer.send(new Event(TOPIC, 0, Event.NOW, null, new byte[10], List.of()));
    }

    /// Of the logs that are there, deleted ones aside.
    private List<LogName.Kind> kinds() {
        return host.disk(DATA).list(Path.ROOT).stream().map(each -> LogName.parse(each.name()))
                .filter(each -> each != null && each.kind() != LogName.Kind.DELETE)
                .map(LogName::kind).toList();
    }

    private long bytes() {
        Path log = Path.ROOT.child(TOPIC + "-0").child("00000000000000000000.log");
        try (var file = host.disk(DATA).open(log, Disk.Mode.READ)) {
            return file.size();
        }
    }
}
