package moldau.state.transaction;

import java.util.ArrayList;
import java.util.List;
import moldau.state.Decision;
import moldau.wire.Errors;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.AddPartitionsToTxnResponse;
import moldau.wire.record.TransactionLogValue;
import moldau.wire.record.TransactionLogValue.TopicPartitions;

/// Handles AddPartitionsToTxn, whose first partition starts the transaction. It is sent by producers or, since KIP-890,
/// by partition leaders, which may also just verify that a partition was added.
final class AddPartitionsHandler {
    private final TransactionalIds ids;

    AddPartitionsHandler(TransactionalIds ids) {
        this.ids = ids;
    }

    /// @return answered with an error for each partition
    Decision<TransactionRecord, AddPartitionsToTxnResponse.Transaction> join(
            AddPartitionsToTxnRequest.Transaction asked, short epochForEach, long wallMs) {
        TransactionLogValue value = ids.get(asked.transactionalId());
        short wrong = check(asked, value);
        if (wrong != Errors.NONE) return Decision.answer(answer(asked, wrong));
        if (asked.verifyOnly()) return Decision.answer(verify(asked, value));
        List<TopicPartitions> wanted = asked.topics().stream()
                .map(each -> new TopicPartitions(each.name(), each.partitions())).toList();
        boolean ongoing = TransactionalIds.state(value) == TransactionState.ONGOING;
        var answer = answer(asked, Errors.NONE);
        if (ongoing && Participants.hasAll(value.transactionPartitions(), wanted)) return Decision.answer(answer);
        TransactionLogValue joined = value
                .withTransactionStatus(TransactionState.ONGOING.id())
                .withTransactionPartitions(Participants.and(ongoing ? value.transactionPartitions() : null, wanted))
                .withTransactionStartTimestampMs(ongoing ? value.transactionStartTimestampMs() : wallMs)
                .withTransactionLastUpdateTimestampMs(wallMs)
                .withClientTransactionVersion(epochForEach);
        return Decision.of(List.of(new TransactionRecord(asked.transactionalId(), joined)), answer);
    }

    private static short check(AddPartitionsToTxnRequest.Transaction asked, TransactionLogValue value) {
        if (asked.transactionalId().isEmpty()) return Errors.INVALID_REQUEST;
        if (value == null) return Errors.INVALID_PRODUCER_ID_MAPPING;
        // Check this before the producer id, because the producer may already use the new id that it gets on
        // completion.
        if (TransactionalIds.state(value).isPrepared()) return Errors.CONCURRENT_TRANSACTIONS;
        if (value.producerId() != asked.producerId()) return Errors.INVALID_PRODUCER_ID_MAPPING;
        boolean isCurrent = value.producerEpoch() == asked.producerEpoch() && !TransactionalIds.onlyFences(value);
        return isCurrent ? Errors.NONE : Errors.PRODUCER_FENCED;
    }

    private static AddPartitionsToTxnResponse.Transaction verify(
            AddPartitionsToTxnRequest.Transaction asked, TransactionLogValue value) {
        boolean ongoing = TransactionalIds.state(value) == TransactionState.ONGOING;
        return answer(asked, (topic, partition) ->
                ongoing && Participants.has(value.transactionPartitions(), topic, partition)
                        ? Errors.NONE : Errors.TRANSACTION_ABORTABLE);
    }

    private interface Verdict {
        short of(String topic, int partition);
    }

    static AddPartitionsToTxnResponse.Transaction answer(
            AddPartitionsToTxnRequest.Transaction asked, short error) {
        return answer(asked, (_, _) -> error);
    }

    private static AddPartitionsToTxnResponse.Transaction answer(
            AddPartitionsToTxnRequest.Transaction asked, Verdict verdict) {
        var topics = new ArrayList<AddPartitionsToTxnResponse.Topic>(asked.topics().size());
        for (AddPartitionsToTxnRequest.Topic topic : asked.topics()) {
            topics.add(new AddPartitionsToTxnResponse.Topic(topic.name(), topic.partitions().stream()
                    .map(each -> new AddPartitionsToTxnResponse.ResultsByPartition(
                            each, verdict.of(topic.name(), each)))
                    .toList()));
        }
        return new AddPartitionsToTxnResponse.Transaction(asked.transactionalId(), topics);
    }
}
