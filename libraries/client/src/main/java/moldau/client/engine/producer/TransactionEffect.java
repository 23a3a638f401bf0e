package moldau.client.engine.producer;

import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.ReadingMember;

/// What a [TransactionMachine] wants done, in the order in which it says so.
sealed interface TransactionEffect {
    /// All records that the producer holds have failed, also those that are under way.
    record DropRecords(RuntimeException why) implements TransactionEffect {}

    /// Batches are numbered from 0 again, in this epoch.
    record Renumber(long producerId, short producerEpoch) implements TransactionEffect {}

    /// Asks a coordinator. Whatever comes of it, silence too, is told to [TransactionMachine#answered].
    ///
    /// @param hasOwnEpoch whether the transaction has an epoch of its own, which the request's version says
    /// @param after the error that it was last answered with, which wants a pause; 0 for a first try
    record Ask(Question question, long producerId, short producerEpoch, boolean hasOwnEpoch, short after)
            implements TransactionEffect {}

    /// Lets the program's call return.
    ///
    /// @param failure null if it is done
    record Return(Call call, TransactionFailure failure) implements TransactionEffect {}

    /// What a program waits for. Each is an object of its own, however like another it is.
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

    /// One request, without who asks.
    sealed interface Question {}

    /// Shuts out all producers of the same id that were before, and ends what they left open.
    record TakeOver() implements Question {}

    /// Asks for the next epoch, which is given only if nobody has taken over (KIP-360).
    record NextEpoch() implements Question {}

    record AddPartitions(List<TopicPartition> partitions) implements Question {}

    record AddGroup(String groupId) implements Question {}

    record CommitOffsets(Call call, Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group,
            ReadingMember.Sources sources) implements Question {}

    record End(boolean isCommit) implements Question {}
}
