package moldau.broker.controller;

import static moldau.broker.partition.TwoLoops.SELF;
import static moldau.broker.partition.TwoLoops.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;
import moldau.base.sim.Weather;
import moldau.broker.partition.Shard;
import moldau.broker.partition.TwoLoops;
import moldau.state.cluster.Directories;
import moldau.state.cluster.Features;
import moldau.wire.Uuid;
import moldau.wire.message.AssignReplicasToDirsResponse;
import moldau.wire.message.Response;
import moldau.wire.record.FeatureLevelRecord;
import moldau.wire.record.PartitionChangeRecord;
import moldau.wire.record.RegisterBrokerRecord;
import org.junit.jupiter.api.Test;

class DirectoryReportsTest {
    private static final long SECOND = 1_000_000_000L;

    private final TwoLoops broker = new TwoLoops(1, Weather.CALM);
    private final Shard shard = broker.shard(0);
    private final Uuid directory = broker.dirs.found().getFirst().id();
    private final ArrayDeque<Consumer<Response>> unanswered = new ArrayDeque<>();
    private final DirectoryReports reports = new DirectoryReports(SELF, shard, broker.dirs.found(),
            (_, _, _, _, reply) -> unanswered.add(reply), () -> 1);

    DirectoryReportsTest() {
        broker.metadata.apply(new FeatureLevelRecord("metadata.version", Features.METADATA_3_7_IV2));
        broker.metadata.apply(RegisterBrokerRecord.DEFAULT.withBrokerId(SELF).withBrokerEpoch(1)
                .withLogDirs(List.of(directory)));
    }

    private void metadataNames(Uuid named) {
        broker.metadata.apply(PartitionChangeRecord.DEFAULT.withTopicId(TOPIC).withPartitionId(0).withLeader(-1)
                .withDirectories(List.of(named)));
        broker.publish();
        broker.universe.run(SECOND);
        broker.on(shard.loop(), () -> reports.look(shard.held(TOPIC, 0)));
        broker.universe.run(SECOND);
    }

    /// The metadata shows the first report before its response comes.
    private int reportsAfter(Uuid named) {
        metadataNames(named);
        metadataNames(directory);
        int count = 0;
        for (; !unanswered.isEmpty() && count < 10; count++) {
            broker.on(shard.loop(), () -> unanswered.poll().accept(AssignReplicasToDirsResponse.DEFAULT));
            broker.universe.run(SECOND);
        }
        return count;
    }

    @Test
    void theReturnOfALostReplicaIsReportedTwiceSoThatApacheKafkasControllerElectsIt() {
        assertEquals(2, reportsAfter(Directories.LOST));
    }

    /// The replica may be empty, and must not be elected by a second report.
    @Test
    void aReplicaOnANewDiskIsReportedOnce() {
        assertEquals(1, reportsAfter(new Uuid(5, 5)));
    }
}
