package moldau.trials.wild;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import moldau.base.Task;
import moldau.base.sim.Chance;
import moldau.state.cluster.ConfigResource;
import moldau.wire.Errors;
import moldau.wire.message.DescribeProducersRequest;
import moldau.wire.message.DescribeProducersResponse;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;
import moldau.wire.message.ListGroupsRequest;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.ListTransactionsRequest;
import moldau.wire.message.ListTransactionsResponse;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// The end of a run: all clients have gone, and days pass. The nodes must then have released the clients' memory (I87),
/// and have forgotten their producers, groups and transactional ids (I89).
final class Desertion {
    /// What the files of nodes say. No run lets so much time pass while clients work.
    static final int PRODUCERS_KEPT_MS = Integer.MAX_VALUE;
    static final long OFFSETS_KEPT_DAYS = 30;
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    /// A leap fences brokers and moves coordinators, which then begin their timeouts anew. So it takes several.
    private static final int LEAPS_MAX = 8;
    /// The longest interval of a periodic check in the files of nodes.
    static final int CHECK_EVERY_MS_MAX = 4000;
    /// The coordinator that a leap has brought needs time for its first check, or the next leap replaces it before.
    private static final int LEAP_EVERY_MS = CHECK_EVERY_MS_MAX + 2000;
    /// Longer than a node waits for a client that neither reads nor sends.
    private static final long PATIENCE_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final int ASK_EVERY_MS = 250;
    private static final int LARGE_GROUP_ONE_IN = 8;
    /// Each offset's record repeats the id, so a few dozen of them fill a batch.
    private static final int LARGE_GROUP_ID_LENGTH = 32_000;
    private static final int HALF_PARTITIONS = 18;
    private static final String WIDE = WildTopics.PREFIX + "wide";

    private final WildCluster cluster;
    private final MemoryLedger memory;
    private final WireClient client;
    private final String topic;
    private final String group;
    private String left = "the last requests before the days pass are refused";

    /// @param topic and `group` were used by correct clients only
    Desertion(WildCluster cluster, MemoryLedger memory, String topic, String group) {
        this.cluster = cluster;
        this.memory = memory;
        this.client = new WireClient(cluster, "desertion");
        this.topic = topic;
        this.group = group;
    }

    void start() {
        var expiry = new IncrementalAlterConfigsRequest.Config("producer.id.expiration.ms", (byte) 0, "" + DAY_MS);
        var request = IncrementalAlterConfigsRequest.DEFAULT.withResources(
                List.of(new IncrementalAlterConfigsRequest.Resource(ConfigResource.BROKER, "", List.of(expiry))));
        Task transactions = () -> leapUntilNone(OFFSETS_KEPT_DAYS + 1, transactions(), 0, this::awaitMemory);
        Task groups = () -> leapUntilNone(OFFSETS_KEPT_DAYS + 1, groups(), 0, transactions);
        client.start(() -> client.insist(cluster::controller, request, 1, IncrementalAlterConfigsResponse.class,
                response -> response.responses().getFirst().errorCode() == Errors.NONE,
                _ -> leaveLargeGroup(() -> leapUntilNone(2, producers(), 0, groups))));
    }

    /// In some seeds, a group leaves more offsets behind than one batch has room to delete.
    private void leaveLargeGroup(Task then) {
        if (new Chance(cluster.universe().seed(), "large group", 0).below(LARGE_GROUP_ONE_IN) > 0) then.run();
        else WildTopics.create(cluster, client, WIDE, 2 * HALF_PARTITIONS, Map.of(), () -> commit(0, then));
    }

    private void commit(int from, Task then) {
        List<OffsetCommitRequest.Partition> offsets = IntStream.range(from, from + HALF_PARTITIONS)
                .mapToObj(OffsetCommitRequest.Partition.DEFAULT::withPartitionIndex).toList();
        var request = OffsetCommitRequest.DEFAULT.withGroupId(group + "+".repeat(LARGE_GROUP_ID_LENGTH))
                .withTopics(List.of(OffsetCommitRequest.Topic.DEFAULT.withName(WIDE).withPartitions(offsets)));
        client.insist(() -> cluster.leaderEndpoint(WildTopics.OFFSETS, 0), request, 8, OffsetCommitResponse.class,
                response -> response.topics().getFirst().partitions().getFirst().errorCode() == Errors.NONE, _ -> {
                    if (from == 0) commit(HALF_PARTITIONS, then);
                    else then.run();
                });
    }

    /// A request, and what its response shows to be left; null if the response does not tell.
    private record Question(String topic, Request request, int version, Function<Response, List<?>> left) {}

    private Question producers() {
        var request = new DescribeProducersRequest(List.of(new DescribeProducersRequest.Topic(topic, List.of(0))));
        return new Question(topic, request, 0, response -> {
            var result = ((DescribeProducersResponse) response).topics().getFirst().partitions().getFirst();
            return result.errorCode() == Errors.NONE ? result.activeProducers() : null;
        });
    }

    private Question groups() {
        return new Question(WildTopics.OFFSETS, ListGroupsRequest.DEFAULT, 4, response -> {
            var listed = (ListGroupsResponse) response;
            return listed.errorCode() != Errors.NONE ? null
                    : listed.groups().stream().filter(each -> each.groupId().startsWith(group))
                            .map(each -> each.groupId().replaceAll("\\++", "+")).toList();
        });
    }

    private Question transactions() {
        return new Question(WildTopics.TRANSACTIONS, ListTransactionsRequest.DEFAULT, 0, response -> {
            var listed = (ListTransactionsResponse) response;
            return listed.errorCode() == Errors.NONE ? listed.transactionStates() : null;
        });
    }

    /// @param times how often it has asked before
    private void leapUntilNone(long days, Question question, int times, Task then) {
        client.ask(cluster.leaderEndpoint(question.topic, 0), question.request, question.version, response -> {
            List<?> found = response == null ? null : question.left.apply(response);
            if (found != null && found.isEmpty() && times > 0) {
                then.run();
                return;
            }
            left = question.request.api().apiName() + " still shows " + found;
            int asksPerLeap = LEAP_EVERY_MS / ASK_EVERY_MS;
            cluster.check(times < LEAPS_MAX * asksPerLeap, "I89", left);
            if (times % asksPerLeap == 0) {
                cluster.universe().after(0, () -> cluster.universe().leap(TimeUnit.DAYS.toNanos(days)));
            }
            cluster.universe().after(ASK_EVERY_MS * 1_000_000L,
                    () -> client.start(() -> leapUntilNone(days, question, times + 1, then)));
        });
    }

    private void awaitMemory() {
        left = "";
        leapWhileCharged(LEAPS_MAX);
    }

    /// A node learns of a client that lost power only by a timeout, and that may have begun with the latest leap: the
    /// leap ends a long fetch, whose response then waits to be read.
    private void leapWhileCharged(int leapsLeft) {
        if (leapsLeft == 0) return;
        cluster.universe().after(LEAP_EVERY_MS * 1_000_000L, () -> {
            if (!memory.whatIsLeft().isEmpty()) cluster.universe().leap(PATIENCE_NANOS);
            leapWhileCharged(leapsLeft - 1);
        });
    }

    /// What the nodes still have of their clients; empty if nothing.
    String whatIsLeft() {
        return left.isEmpty() ? memory.whatIsLeft() : left;
    }
}
