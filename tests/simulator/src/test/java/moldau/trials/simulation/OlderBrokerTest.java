package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Features;
import moldau.wire.Uuid;
import moldau.wire.WireReader;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.PatternType;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.BrokerHeartbeatRequest;
import moldau.wire.message.BrokerRegistrationRequest;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;
import org.junit.jupiter.api.Test;

/// What brokers do for one of 1.0.0 during a rolling upgrade. `tests/compatibility/downgrade` has real ones.
class OlderBrokerTest extends ReplicasFixture {
    private static final int OLDER = 4;

    @Test
    void nodesWithoutAnyRightOnTopicsStoreFsyncOnTheInternalOnesWhenItJoins() {
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("allow.everyone.if.no.acl.found", "true");
        settings.put("offsets.topic.num.partitions", "1");
        create("moldau.durability=fsync");
        ask(1, FindCoordinatorRequest.DEFAULT.withCoordinatorKeys(List.of("readers")));
        await(() -> image().topic(CoordinatorTopics.OFFSETS) != null);
        askController(new CreateAclsRequest(List.of(new CreateAclsRequest.Creation(ResourceType.TOPIC.code(), "*",
                PatternType.LITERAL.code(), "User:*", "*", AclOperation.ALL.code(), AclPermission.DENY.code()))));
        assertNull(durabilityOfOffsets());

        joinAsOlderBroker();

        assertEquals("fsync", durabilityOfOffsets());
    }

    /// An absent `flushErrorCode` means success to its sender. Acknowledged offsets are flushed already.
    @Test
    void itsRequestToFlushOffsetsSucceeds() {
        create();
        // No markers, and the tag 10002 with a producer id and a partition.
        byte[] flush = HexFormat.of().parseHex("01" + "01924e0d" + "0000000000000007" + "00000000" + "00");

        var request = WriteTxnMarkersRequest.read(new WireReader(ByteBuffer.wrap(flush)), 1);

        assertEquals(WriteTxnMarkersResponse.DEFAULT, ask(1, request));
    }

    private void joinAsOlderBroker() {
        var features = new ArrayList<BrokerRegistrationRequest.Feature>();
        Features.supported().with(BrokerImage.MOLDAU_FEATURE, new BrokerImage.FeatureRange((short) 0, (short) 2)).each(
                (name, range) -> features.add(new BrokerRegistrationRequest.Feature(name, range.min(), range.max())));
        askController(BrokerRegistrationRequest.DEFAULT.withBrokerId(OLDER).withClusterId(Machine.CLUSTER)
                .withIncarnationId(new Uuid(4, 4)).withFeatures(features).withLogDirs(List.of(new Uuid(4, 1_004))));
        askController(BrokerHeartbeatRequest.DEFAULT.withBrokerId(OLDER).withBrokerEpoch(image().broker(OLDER).epoch())
                .withCurrentMetadataOffset(Integer.MAX_VALUE));
    }

    private String durabilityOfOffsets() {
        return image().config(ConfigResource.topic(CoordinatorTopics.OFFSETS)).get("moldau.durability");
    }
}
