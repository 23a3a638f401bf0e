package moldau.client.engine.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import moldau.client.TopicPartition;
import moldau.wire.Uuid;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import org.junit.jupiter.api.Test;

class ActivePartitionsTest {
    private final ReadPosition one = new ReadPosition(new TopicPartition("t", 1));
    private final ReadPosition two = new ReadPosition(new TopicPartition("t", 2));
    private final List<ReadPosition> both = List.of(one, two);
    private final ActivePartitions active = new ActivePartitions(both);
    private final BrokerSession broker = new BrokerSession(30_000);

    ActivePartitionsTest() {
        for (ReadPosition each : both) {
            each.seek(0);
            each.leastEpochIn(new Uuid(7, 7));
            active.add(each);
        }
        fetch(both);
    }

    private FetchRequest fetch(List<ReadPosition> ready) {
        FetchRequest request = broker.request(
                FetchRequest.DEFAULT, ready.stream().map(ReadPosition::wanted).toList(), 1);
        for (ReadPosition each : ready) active.makeQuiet(each, each.wanted(), broker);
        broker.session.answered(FetchResponse.DEFAULT.withSessionId(5));
        return request;
    }

    private static List<String> rows(FetchRequest request) {
        return request.topics().stream().flatMap(each -> each.partitions().stream())
                .map(each -> each.partition() + "@" + each.fetchOffset()).toList();
    }

    @Test
    void aSeekWakesOnlyItsPartitionAndTheOtherStaysInTheSession() {
        two.seek(9);
        assertEquals(List.of(two), active.list());

        FetchRequest request = fetch(active.list());

        assertEquals(List.of("2@9"), rows(request));
        assertEquals(List.of(), request.forgottenTopicsData());
    }

    @Test
    void aPausedPartitionLeavesTheSession() {
        one.pause();

        assertEquals(List.of(1), fetch(List.of()).forgottenTopicsData().getFirst().partitions());
    }

    @Test
    void aNewSessionNamesTheQuietPartitions() {
        broker.session.end();

        assertEquals(List.of("1@0", "2@0"), rows(fetch(List.of())));
    }

    @Test
    void newMetadataWakesAllAndSoDoesTheEndOfANearbyReplicasTime() {
        var metadata = new Object();
        active.refresh(metadata, 0);
        assertEquals(both, active.list());
        one.near = 3;
        one.nearUntilMs = 100;
        fetch(both);

        active.refresh(metadata, 99);
        assertEquals(List.of(), active.list());
        active.refresh(metadata, 100);
        assertEquals(both, active.list());
    }
}
