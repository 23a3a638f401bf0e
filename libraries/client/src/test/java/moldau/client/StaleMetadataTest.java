package moldau.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import moldau.base.World;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.producer.PlainProducer;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.DescribeLogDirsResponse;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;

/// Clients that have heard something of the cluster that is no longer true, on simulated time.
class StaleMetadataTest {
    private static final long SECOND = 1_000_000_000L;

    private final Universe universe = new Universe(4, Weather.CALM);
    private final World world = universe.host("client").bootStepped();
    private final Map<String, String> settings = Map.of("bootstrap.servers", "entrance:9092", "max.block.ms", "5000");
    /// Where broker 1 listens.
    private String advertised = "before";
    /// For so many more requests broker 1 has not heard of the topic.
    private int lagging;

    StaleMetadataTest() {
        for (String each : List.of("entrance", "before", "after")) {
            new ScriptedBroker(universe, each, request -> answer(each, request));
        }
    }

    private Response answer(String host, Request request) {
        if (!(request instanceof MetadataRequest)) {
            return DescribeLogDirsResponse.DEFAULT
                    .withResults(List.of(DescribeLogDirsResponse.LogDir.DEFAULT.withLogDir(host)));
        }
        var topic = MetadataResponse.Topic.DEFAULT.withName("t");
        topic = host.equals(advertised) && lagging-- > 0 ? topic.withErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION)
                : topic.withTopicId(new Uuid(1, 2))
                        .withPartitions(List.of(MetadataResponse.Partition.DEFAULT.withLeaderId(1)));
        return MetadataResponse.DEFAULT.withTopics(List.of(topic))
                .withBrokers(List.of(new MetadataResponse.Broker(1, advertised, 9092, null)));
    }

    private ClusterAdmin adminOfMovedBroker() {
        ClusterAdmin admin = ClusterAdmin.open(world, Map.of("bootstrap.servers", "entrance:9092"));
        assertEquals("before", whoAnswers(admin));
        advertised = "after";
        return admin;
    }

    private static String whoAnswers(ClusterAdmin admin) {
        return admin.logDirs().describe(1).getFirst().logDir();
    }

    @Test
    void anAdminFindsABrokerAtItsNewAddressOnceTheOldOneHasFailed() {
        ClusterAdmin admin = adminOfMovedBroker();
        universe.host("before").kill();

        assertThrows(Unreachable.class, () -> whoAnswers(admin));

        assertEquals("after", whoAnswers(admin));
    }

    @Test
    void anAdminDoesNotKeepAskingWhoeverHasTakenOverABrokersAddress() {
        ClusterAdmin admin = adminOfMovedBroker();

        universe.run(301 * SECOND);

        assertEquals("after", whoAnswers(admin));
    }

    /// All that a former leader can do about a write with `acks=0` is to close the connection.
    @Test
    void aProducerWithoutAcknowledgementsLooksForTheLeaderWhenItsConnectionIsClosed() {
        var topic = new ScriptedTopic(universe);
        Producer producer = PlainProducer.open(world, Map.of("bootstrap.servers", "leader:9092", "acks", "0"));
        producer.send(Event.of("t", null, new byte[1]));
        universe.run(SECOND);
        topic.leaderId = 2;
        topic.leaderEpoch++;
        topic.leader.disconnect();
        universe.run(SECOND);

        producer.send(Event.of("t", null, new byte[1]));
        universe.run(SECOND);

        assertEquals(1, ScriptedGroup.heard(topic.leader, ProduceRequest.class).size());
        assertEquals(1, ScriptedGroup.heard(topic.near, ProduceRequest.class).size());
    }

    @Test
    void aPartitionerIsNotShownANewTopicWithoutPartitions() {
        lagging = 1;

        assertEquals(1, PlainProducer.open(world, settings).clusterKnown("t").partitionsForTopic("t").size());
    }

    @Test
    void aProducerWaitsForThePartitionsOfATopicNoLongerThanItMayBlock() {
        lagging = Integer.MAX_VALUE;
        PlainProducer producer = PlainProducer.open(world, settings);

        Refused refused = assertThrows(Refused.class, () -> producer.clusterKnown("t"));

        assertEquals(Errors.UNKNOWN_TOPIC_OR_PARTITION, refused.code());
    }
}
