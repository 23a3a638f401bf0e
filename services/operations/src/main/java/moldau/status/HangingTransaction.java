package moldau.status;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.MetadataResponse;
import moldau.wire.mirror.TopicMirror;

/// A transaction that is open in a partition, and that no coordinator will ever end (KIP-664). A power failure without
/// `fsync` leaves one when it takes the transaction's marker, or its coordinator's records.
public record HangingTransaction(TopicPartition partition, long producerId, long startOffset) {
    private static final String COORDINATORS = "__transaction_state";
    /// Another cluster's markers end the transactions of a topic that a mirror or a restore is filling.
    private static final List<String> COPYING = List.of(TopicMirror.NAME, TopicState.RESTORE_FROM);
    private static final String ANY_ID = "id of no producer";

    /// Returns the hanging transactions of these partitions. Blocks.
    ///
    /// A coordinator knows a partition from before the transaction's first record until after its marker. So one that
    /// is open both before and after the coordinators have denied it hangs for certain, however young it is.
    ///
    /// @throws Refused if that cannot be told, because a coordinator is missing or the caller lacks a permission
    public static List<HangingTransaction> in(ClusterAdmin admin, Collection<TopicPartition> partitions) {
        List<HangingTransaction> unknown = unknownIn(admin, partitions).stream()
                .filter(each -> !isCopied(admin, each.partition.topic())).toList();
        if (unknown.isEmpty()) return unknown;
        List<Integer> epochs = coordinatorEpochs(admin);
        if (!epochs.isEmpty()) expectToSeeAllIds(admin);
        Set<TopicPartition> suspects = unknown.stream().map(each -> each.partition).collect(Collectors.toSet());
        List<HangingTransaction> stillUnknown = unknownIn(admin, suspects);
        List<HangingTransaction> stillOpen = unknownIn(admin, suspects);
        if (!epochs.equals(coordinatorEpochs(admin))) throw incomplete();
        return unknown.stream().filter(stillUnknown::contains).filter(stillOpen::contains).toList();
    }

    private static List<HangingTransaction> unknownIn(ClusterAdmin admin, Collection<TopicPartition> partitions) {
        return BlockingTransaction.in(admin, partitions).stream().filter(each -> each.coordinated() == null)
                .map(each -> new HangingTransaction(
                        each.partition(), each.producer().producerId(), each.producer().currentTxnStartOffset()))
                .toList();
    }

    private static boolean isCopied(ClusterAdmin admin, String topic) {
        return admin.configs().of(AdminConfigs.TOPIC, topic, COPYING).stream()
                .anyMatch(each -> each.value() != null && !each.value().isBlank());
    }

    /// The list of transactions silently lacks those of a coordinator that is away or moves.
    private static List<Integer> coordinatorEpochs(ClusterAdmin admin) {
        MetadataResponse.Topic topic = admin.topics().find(COORDINATORS);
        if (topic == null) return List.of();
        if (topic.partitions().stream().anyMatch(each -> each.leaderId() < 0)) throw incomplete();
        return topic.partitions().stream().map(MetadataResponse.Partition::leaderEpoch).sorted().toList();
    }

    /// The list also lacks the ids that the caller may not describe.
    private static void expectToSeeAllIds(ClusterAdmin admin) {
        try {
            admin.transactions().describe(ANY_ID);
        } catch (Refused e) {
            if (e.code() != Errors.TRANSACTIONAL_ID_NOT_FOUND) throw e;
        }
    }

    private static Refused incomplete() {
        return new Refused(Errors.COORDINATOR_NOT_AVAILABLE, COORDINATORS, "not all transaction coordinators respond");
    }

    /// A sentence that says what it does to consumers.
    public String harm() {
        return "The transaction of producer " + producerId + " in " + partition + " blocks read_committed consumers at"
                + " offset " + startOffset + ", and no coordinator knows it.";
    }

    /// Sentences with the command that ends it. Only the application can tell whether it was meant to be committed.
    public String remedy(String bootstrapServers) {
        return "Its outcome is lost, so check with the application whether its records must be sent again. To abort"
                + " it, run: kafka-transactions.sh --bootstrap-server " + bootstrapServers + " abort --topic "
                + partition.topic() + " --partition " + partition.partition() + " --start-offset " + startOffset;
    }
}
