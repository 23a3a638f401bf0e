package moldau.wire.conversation;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import moldau.base.Endpoint;
import moldau.wire.Inexpressible;
import moldau.wire.WireWriter;
import moldau.wire.message.Api;
import moldau.wire.message.ApiVersionsResponse;
import moldau.wire.message.Request;

/// Knows which release of Apache Kafka brought a request or a version of it, so that a refusal can name the release.
public final class KafkaReleases {
    /// Each line has a release and what it brought, as `Request` or `Request:version`. Only versions that bring a field
    /// which cannot be left out are listed.
    private static final String BROUGHT = """
            0.11 = Fetch Produce InitProducerId DeleteRecords Metadata:4 ListOffsets:2
            1.1 = DescribeConfigs DeleteGroups
            2.0 = DescribeAcls CreateAcls DeleteAcls DescribeLogDirs AlterReplicaLogDirs
            2.2 = ElectLeaders
            2.3 = IncrementalAlterConfigs JoinGroup:5 SyncGroup:3 Heartbeat:3 OffsetCommit:7
            2.4 = AlterPartitionReassignments ListPartitionReassignments OffsetDelete ElectLeaders:1
            2.5 = InitProducerId:3 TxnOffsetCommit:3
            2.6 = DescribeClientQuotas AlterClientQuotas ListGroups:4
            2.7 = DescribeUserScramCredentials AlterUserScramCredentials UpdateFeatures Fetch:12
            2.8 = DescribeProducers
            3.0 = DescribeTransactions ListTransactions ListOffsets:7
            3.0 in KRaft mode = DescribeQuorum UnregisterBroker
            3.3 = CreateDelegationToken:3 UpdateFeatures:1
            3.5 = ListOffsets:8
            3.7 in KRaft mode = DescribeCluster:1
            3.8 = ListGroups:5 ListTransactions:1
            3.9 = ListOffsets:9
            3.9 in KRaft mode = AddRaftVoter RemoveRaftVoter
            4.0 = ConsumerGroupHeartbeat ConsumerGroupHeartbeat:1 ConsumerGroupDescribe DescribeCluster:2
            4.1 = ListConfigResources ListConfigResources:1 AlterPartitionReassignments:1 ListTransactions:2
            4.1 = ShareGroupHeartbeat ShareGroupDescribe ShareFetch ShareAcknowledge DescribeShareGroupOffsets
            4.1 = AlterShareGroupOffsets DeleteShareGroupOffsets
            4.2 = StreamsGroupHeartbeat StreamsGroupDescribe ListOffsets:11
            """;

    private KafkaReleases() {}

    /// Whether a broker that offers these requests has no quorum to describe.
    public static boolean usesZooKeeper(Collection<ApiVersionsResponse.ApiVersion> offered) {
        return offered.stream().noneMatch(each -> each.apiKey() == Api.DESCRIBE_QUORUM.key());
    }

    /// Says why a node cannot be sent a request that it does not offer.
    static String lacks(Endpoint node, Api api) {
        return of(api.apiName()).map(release -> needs(node, "this operation", release))
                .orElse("the node at " + node + " supports no version of " + api.apiName()
                        + " that this client supports");
    }

    /// Says why a request could not be written in the version that the node offers.
    static String lacks(Endpoint node, Request request, int offered, Inexpressible why) {
        for (int version = offered + 1; version <= request.api().versionMax(); version++) {
            try {
                request.write(new WireWriter(), version);
                return of(request.api(), version).map(release -> needs(node, why.getMessage() + ". It", release))
                        .orElse(why.getMessage());
            } catch (Inexpressible _) {
                // A later version may have the field.
            }
        }
        return why.getMessage();
    }

    static String needs(Endpoint node, String what, String release) {
        return what + " needs Moldau or at least Apache Kafka " + release + ", and the node at " + node
                + " does not support it";
    }

    static Optional<String> of(Api api, int version) {
        return of(api.apiName() + ':' + version);
    }

    private static Optional<String> of(String entry) {
        return BROUGHT.lines().map(line -> line.split(" = "))
                .filter(line -> List.of(line[1].split(" ")).contains(entry)).findFirst().map(line -> line[0]);
    }
}
