package moldau.trials.trips;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.client.admin.Admin;
import moldau.client.admin.AlterConfigOp;
import moldau.client.admin.ConfigEntry;
import moldau.client.admin.ListConsumerGroupOffsetsSpec;
import moldau.client.admin.ListShareGroupOffsetsSpec;
import moldau.client.admin.NewPartitions;
import moldau.client.admin.ScramCredentialInfo;
import moldau.client.admin.ScramMechanism;
import moldau.client.admin.UserScramCredentialAlteration;
import moldau.client.admin.UserScramCredentialUpsertion;
import moldau.client.common.KafkaFuture;
import moldau.client.common.TopicCollection;
import moldau.client.common.Uuid;
import moldau.client.common.config.ConfigResource;
import moldau.client.common.errors.GroupIdNotFoundException;
import moldau.client.common.errors.InvalidRequestException;
import moldau.client.common.errors.TransactionalIdNotFoundException;
import moldau.client.common.errors.UnacceptableCredentialException;
import moldau.client.common.errors.UnknownTopicIdException;
import moldau.client.common.errors.UnknownTopicOrPartitionException;
import moldau.client.common.quota.ClientQuotaAlteration;
import moldau.client.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An admin call about many keys sends one request to each broker concerned, and a bad key fails alone.
@Tag("long")
@Tag("libraries")
class AdminRequestsTest {
    private static final int BROKERS = 2;
    private static final int COUNT = 8;

    private static LockstepRelay relay;
    private static RelayedCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        relay = new LockstepRelay();
        cluster = new RelayedCluster(home, relay);
        cluster.start(BROKERS);
        new ClusterContents(home, COUNT).fill(cluster);
        admin = Admin.create(Map.of("bootstrap.servers", cluster.far));
    }

    @AfterAll
    static void stop() throws IOException {
        admin.close();
        cluster.close();
        relay.close();
    }

    /// Returns the names that exist, and one more.
    private static List<String> names(String prefix) {
        return IntStream.rangeClosed(0, COUNT).mapToObj(i -> prefix + "-" + i).toList();
    }

    private static <K, V> Map<K, V> all(List<K> keys, V value) {
        return keys.stream().collect(Collectors.toMap(key -> key, _ -> value));
    }

    /// Checks a call of which only the last key is bad. A read may go to a second broker if the first is slow.
    ///
    /// @param error null if that key succeeds too
    private static <K> void check(String api, List<K> keys, Class<? extends Throwable> error,
            Function<List<K>, Function<K, KafkaFuture<?>>> call) throws Exception {
        relay.begin(Duration.ZERO);
        Function<K, KafkaFuture<?>> futures = call.apply(keys);
        for (K each : keys.subList(0, keys.size() - 1)) futures.apply(each).get();
        KafkaFuture<?> last = futures.apply(keys.getLast());
        if (error == null) last.get();
        else assertInstanceOf(error, assertThrows(ExecutionException.class, last::get).getCause());
        Map<String, Integer> requests = relay.count().requests();
        assertTrue(requests.get(api) <= BROKERS && requests.getOrDefault("FindCoordinator", 0) <= BROKERS,
                requests.toString());
    }

    @Test
    void topicsAndTheirSettings() throws Exception {
        var unknown = UnknownTopicOrPartitionException.class;
        var topics = names("topic").stream().map(each -> new ConfigResource(ConfigResource.Type.TOPIC, each)).toList();
        Collection<AlterConfigOp> change =
                List.of(new AlterConfigOp(new ConfigEntry("retention.ms", "-1"), AlterConfigOp.OpType.SET));
        check("DescribeConfigs", topics, unknown, it -> admin.describeConfigs(it).values()::get);
        check("IncrementalAlterConfigs", topics, unknown,
                it -> admin.incrementalAlterConfigs(all(it, change)).values()::get);
        check("CreatePartitions", names("topic"), unknown,
                it -> admin.createPartitions(all(it, NewPartitions.increaseTo(2))).values()::get);
        var ids = new ArrayList<>(admin.listTopics().listings().get().stream().map(each -> each.topicId()).toList());
        ids.add(new Uuid(7, 7));
        check("Metadata", ids, UnknownTopicIdException.class,
                it -> admin.describeTopics(TopicCollection.ofTopicIds(it)).topicIdValues()::get);
    }

    @Test
    void groupsAndTheirOffsets() throws Exception {
        var unknown = GroupIdNotFoundException.class;
        check("DescribeGroups", names("group"), unknown, it -> admin.describeConsumerGroups(it).describedGroups()::get);
        check("DescribeGroups", names("group"), unknown, it -> admin.describeClassicGroups(it).describedGroups()::get);
        check("ShareGroupDescribe", names("queue"), unknown,
                it -> admin.describeShareGroups(it).describedGroups()::get);
        check("StreamsGroupDescribe", names("app"), unknown,
                it -> admin.describeStreamsGroups(it).describedGroups()::get);
        check("OffsetFetch", names("group"), null, it -> admin
                .listConsumerGroupOffsets(all(it, new ListConsumerGroupOffsetsSpec()))::partitionsToOffsetAndMetadata);
        check("DescribeShareGroupOffsets", names("queue"), null,
                it -> admin.listShareGroupOffsets(all(it, new ListShareGroupOffsetsSpec()))::partitionsToOffsetInfo);
        check("DeleteGroups", names("group"), unknown, it -> admin.deleteConsumerGroups(it).deletedGroups()::get);
    }

    @Test
    void transactions() throws Exception {
        check("DescribeTransactions", names("txn"), TransactionalIdNotFoundException.class,
                it -> admin.describeTransactions(it)::description);
        check("FindCoordinator", names("txn"), null, it -> admin.fenceProducers(it).fencedProducers()::get);
    }

    @Test
    void usersAndQuotas() throws Exception {
        var info = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        check("AlterUserScramCredentials", names("user"), UnacceptableCredentialException.class, users -> admin
                .alterUserScramCredentials(users.stream().<UserScramCredentialAlteration>map(each ->
                        new UserScramCredentialUpsertion(each, info, each.equals(users.getLast()) ? "" : "secret"))
                        .toList()).values()::get);
        var entities = new ArrayList<ClientQuotaEntity>();
        names("user").forEach(each -> entities.add(new ClientQuotaEntity(Map.of("user", each, "client-id", each))));
        entities.add(new ClientQuotaEntity(Collections.singletonMap("user", null)));
        entities.add(new ClientQuotaEntity(Map.of("planet", "earth")));
        var limit = List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e9));
        check("AlterClientQuotas", entities, InvalidRequestException.class, it -> admin.alterClientQuotas(
                it.stream().map(each -> new ClientQuotaAlteration(each, limit)).toList()).values()::get);
    }
}
