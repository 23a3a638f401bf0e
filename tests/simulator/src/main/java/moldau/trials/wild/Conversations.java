package moldau.trials.wild;

import static moldau.trials.wild.RequestFields.ABSENT;
import static moldau.trials.wild.RequestFields.FILLED;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import moldau.base.sim.Chance;
import moldau.wire.message.Api;

/// What a [FaultyClient] sets out to do. Each conversation would be correct but for its wrong numbers, so these meet
/// the states that only a series of requests reaches.
final class Conversations {
    static final String CLASSIC = "wild-classic";
    static final String CONSUMER = "wild-consumer";
    static final String SHARE = "wild-share";
    static final List<String> GROUPS = List.of(CLASSIC, CONSUMER, SHARE, "wild-streams");
    /// Only nodes send these, or they change or remove what all other clients rely on.
    private static final Set<Api> NOT_SENT = EnumSet.of(Api.INITIALIZE_SHARE_GROUP_STATE, Api.READ_SHARE_GROUP_STATE,
            Api.WRITE_SHARE_GROUP_STATE, Api.DELETE_SHARE_GROUP_STATE, Api.UNREGISTER_BROKER, Api.UNREGISTER_CONTROLLER,
            Api.ADD_RAFT_VOTER, Api.REMOVE_RAFT_VOTER, Api.DELETE_TOPICS);
    private static final List<Api> ANY =
            Stream.of(Api.values()).filter(each -> each.onBroker() && !NOT_SENT.contains(each)).toList();

    sealed interface Step {}

    /// @param to the topic whose leader is asked; null for the one that the client uses
    /// @param values of this request only
    record Ask(Api api, String to, Map<String, Object> values) implements Step {}

    /// Values for all further requests.
    record Use(Map<String, Object> values) implements Step {}

    record Pause(int ms) implements Step {}

    /// The producer goes on with the next epoch, which nobody has given it.
    record GuessEpoch() implements Step {}

    /// A script repeats one request as fast as it can, while somebody creates a topic.
    record Poll(Api api) implements Step {}

    private Conversations() {}

    /// @param number tells this client's own topic and transactional id from those of others
    static List<Step> draw(Chance chance, int number) {
        return switch (chance.below(12)) {
            case 0, 1 -> records();
            case 2 -> transactions(number);
            case 3 -> forgottenTransactions(number);
            case 4 -> classicGroup();
            case 5 -> consumerGroup();
            case 6 -> shareGroup();
            case 7 -> chance.below(2) == 0 ? streamsGroup() : topic(number);
            case 8, 9 -> List.of(new Poll(List.of(Api.LIST_OFFSETS, Api.FETCH, Api.PRODUCE).get(chance.below(3))));
            default -> anything(chance);
        };
    }

    static String transactionalId(int number) {
        return "wild-" + number % Ageing.FAULTY_IDS;
    }

    private static List<Step> records() {
        var steps = new ArrayList<Step>(List.of(leader(Api.INIT_PRODUCER_ID, "producerId", -1, "producerEpoch", -1)));
        steps.addAll(Collections.nCopies(8, leader(Api.PRODUCE)));
        steps.addAll(List.of(leader(Api.LIST_OFFSETS), leader(Api.FETCH, "sessionEpoch", 0),
                leader(Api.FETCH, "sessionEpoch", 1), leader(Api.OFFSET_FOR_LEADER_EPOCH),
                leader(Api.DESCRIBE_PRODUCERS), leader(Api.DELETE_RECORDS), leader(Api.FETCH, "fetchOffset", 0)));
        return steps;
    }

    private static List<Step> transactions(int number) {
        return List.of(use("transactionalId", transactionalId(number), "groupId", CLASSIC, "memberId", ""),
                transaction(Api.INIT_PRODUCER_ID), addPartition(), leader(Api.PRODUCE),
                transaction(Api.ADD_OFFSETS_TO_TXN), group(Api.TXN_OFFSET_COMMIT), transaction(Api.END_TXN),
                new Pause(50), addPartition(), leader(Api.PRODUCE), leader(Api.WRITE_TXN_MARKERS),
                transaction(Api.END_TXN, "committed", false), leader(Api.FETCH, "isolationLevel", 1),
                transaction(Api.INIT_PRODUCER_ID), transaction(Api.DESCRIBE_TRANSACTIONS));
    }

    private static List<Step> forgottenTransactions(int number) {
        return List.of(use("transactionalId", transactionalId(number), "transactionTimeoutMs", 200),
                transaction(Api.INIT_PRODUCER_ID), addPartition(), new Pause(1000), new GuessEpoch(), addPartition(),
                leader(Api.PRODUCE), new Pause(1000), transaction(Api.END_TXN));
    }

    /// Aborts transactions of one record each.
    static List<Step> aborts(int count) {
        var steps = new ArrayList<>(List.of(use("transactionalId", "wild-aborts"), transaction(Api.INIT_PRODUCER_ID)));
        for (int i = 0; i < count; i++) {
            steps.addAll(List.of(addPartition(), leader(Api.PRODUCE), transaction(Api.END_TXN, "committed", false),
                    new Pause(20)));
        }
        return steps;
    }

    private static Step addPartition() {
        return transaction(Api.ADD_PARTITIONS_TO_TXN);
    }

    private static List<Step> classicGroup() {
        return List.of(use("groupId", CLASSIC, "memberId", ""), group(Api.JOIN_GROUP), group(Api.JOIN_GROUP),
                group(Api.SYNC_GROUP), group(Api.HEARTBEAT), group(Api.OFFSET_COMMIT), group(Api.OFFSET_FETCH),
                group(Api.DESCRIBE_GROUPS), group(Api.LEAVE_GROUP), group(Api.OFFSET_DELETE));
    }

    private static List<Step> consumerGroup() {
        Api beat = Api.CONSUMER_GROUP_HEARTBEAT;
        return List.of(use("groupId", CONSUMER, "memberEpoch", 0), group(beat, "topicPartitions", List.of()),
                group(beat), group(Api.OFFSET_COMMIT), group(beat), group(Api.OFFSET_FETCH),
                group(Api.CONSUMER_GROUP_DESCRIBE), group(beat, "memberEpoch", -1), group(Api.DELETE_GROUPS));
    }

    private static List<Step> shareGroup() {
        Api beat = Api.SHARE_GROUP_HEARTBEAT;
        return List.of(use("groupId", SHARE, "memberEpoch", 0), group(beat), new Pause(200), group(beat),
                leader(Api.SHARE_FETCH, "acknowledgementBatches", ABSENT), leader(Api.PRODUCE), leader(Api.PRODUCE),
                leader(Api.SHARE_FETCH, "shareSessionEpoch", 1, "acknowledgementBatches", ABSENT),
                leader(Api.SHARE_ACKNOWLEDGE, "shareSessionEpoch", 2), leader(Api.SHARE_FETCH, "shareSessionEpoch", 3),
                group(Api.DESCRIBE_SHARE_GROUP_OFFSETS), group(beat, "memberEpoch", -1),
                group(Api.ALTER_SHARE_GROUP_OFFSETS), group(Api.DELETE_SHARE_GROUP_OFFSETS));
    }

    private static List<Step> streamsGroup() {
        Api beat = Api.STREAMS_GROUP_HEARTBEAT;
        return List.of(use("groupId", GROUPS.getLast(), "memberEpoch", 0),
                group(beat, "topology", FILLED, "activeTasks", List.of()), group(beat), group(Api.OFFSET_COMMIT),
                group(beat, "taskOffsets", FILLED, "taskEndOffsets", FILLED), group(Api.STREAMS_GROUP_DESCRIBE),
                group(beat, "memberEpoch", -1));
    }

    private static List<Step> topic(int number) {
        String name = WildTopics.PREFIX + number;
        return List.of(use("name", name, "topic", name, "topicName", name, "topicNames", name, "topicId", ABSENT),
                leader(Api.CREATE_TOPICS), leader(Api.CREATE_PARTITIONS), leader(Api.PRODUCE),
                leader(Api.ALTER_PARTITION_REASSIGNMENTS), leader(Api.ELECT_LEADERS), leader(Api.DELETE_TOPICS));
    }

    private static List<Step> anything(Chance chance) {
        var steps = new ArrayList<Step>(List.of(use("groupId", GROUPS.get(chance.below(GROUPS.size())))));
        for (int i = 0; i < 12; i++) steps.add(group(ANY.get(chance.below(ANY.size()))));
        return steps;
    }

    private static Step leader(Api api, Object... values) {
        return new Ask(api, null, pairs(values));
    }

    private static Step group(Api api, Object... values) {
        return new Ask(api, WildTopics.OFFSETS, pairs(values));
    }

    private static Step transaction(Api api, Object... values) {
        return new Ask(api, WildTopics.TRANSACTIONS, pairs(values));
    }

    private static Step use(Object... values) {
        return new Use(pairs(values));
    }

    /// @param values names and values in turn
    static Map<String, Object> pairs(Object... values) {
        var pairs = new HashMap<String, Object>();
        for (int i = 0; i < values.length; i += 2) pairs.put((String) values[i], values[i + 1]);
        return pairs;
    }
}
