package moldau.client.engine.producer;

import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.ReadingMember;

/// An action that a [TransactionMachine] requests. Actions are executed in order.
sealed interface TransactionEffect {
    /// Fails all records that the producer holds, including those in flight.
    record DropRecords(RuntimeException why) implements TransactionEffect {}

    /// Switches to this producer id and epoch, and restarts the sequence numbers at 0.
    record Renumber(long producerId, short producerEpoch) implements TransactionEffect {}

    /// Sends a request to a coordinator. Any result, even a timeout, goes to [TransactionMachine#answered].
    ///
    /// @param hasOwnEpoch whether each transaction has its own epoch (KIP-890), which selects the request's version
    /// @param after the previous attempt's error, which requires a backoff; 0 for a first attempt
    record Ask(Question question, long producerId, short producerEpoch, boolean hasOwnEpoch, short after)
            implements TransactionEffect {}

    /// Lets the program's call return.
    ///
    /// @param failure null if it is done
    record Return(Call call, TransactionFailure failure) implements TransactionEffect {}

    /// A blocking call of the program. Calls are compared by identity.
    final class Call {
        /// The names are those of a producer's methods.
        enum Kind {
            INIT("initTransactions()"),
            OFFSETS("sendOffsetsToTransaction()"),
            OFFER("offerOffsetsToTransaction()"),
            COMMIT("commitTransaction()"),
            ABORT("abortTransaction()");

            private final String method;

            Kind(String method) {
                this.method = method;
            }

            boolean sendsOffsets() {
                return this == OFFSETS || this == OFFER;
            }

            @Override
            public String toString() {
                return method;
            }
        }

        final Kind kind;

        Call(Kind kind) {
            this.kind = kind;
        }
    }

    /// The content of a coordinator request, without the producer id and epoch.
    sealed interface Question {}

    /// An InitProducerId request, which fences earlier producers of the transactional id and ends their open
    /// transaction.
    record TakeOver() implements Question {}

    /// Asks for the next epoch, which is given only if nobody has taken over (KIP-360).
    record NextEpoch() implements Question {}

    record AddPartitions(List<TopicPartition> partitions) implements Question {}

    record AddGroup(String groupId) implements Question {}

    record CommitOffsets(Call call, Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group,
            ReadingMember.Sources sources) implements Question {}

    record End(boolean isCommit) implements Question {}
}
