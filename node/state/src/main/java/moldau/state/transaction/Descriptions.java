package moldau.state.transaction;

import com.google.re2j.Pattern;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import moldau.state.group.consumer.TopicPatterns;
import moldau.wire.Errors;
import moldau.wire.message.DescribeTransactionsResponse;
import moldau.wire.message.ListTransactionsRequest;
import moldau.wire.message.ListTransactionsResponse;
import moldau.wire.record.TransactionLogValue;

/// ListTransactions and DescribeTransactions (KIP-664).
final class Descriptions {
    private final TransactionalIds ids;

    Descriptions(TransactionalIds ids) {
        this.ids = ids;
    }

    DescribeTransactionsResponse.Transaction describe(String id) {
        var answer = DescribeTransactionsResponse.Transaction.DEFAULT.withTransactionalId(id);
        if (id.isEmpty()) return answer.withErrorCode(Errors.INVALID_REQUEST);
        TransactionLogValue value = ids.get(id);
        if (value == null) return answer.withErrorCode(Errors.TRANSACTIONAL_ID_NOT_FOUND);
        List<TransactionLogValue.TopicPartitions> participants =
                value.transactionPartitions() == null ? List.of() : value.transactionPartitions();
        return answer
                .withTransactionState(TransactionalIds.state(value).toString())
                .withTransactionTimeoutMs(value.transactionTimeoutMs())
                .withTransactionStartTimeMs(value.transactionStartTimestampMs())
                .withProducerId(value.producerId())
                .withProducerEpoch(value.producerEpoch())
                .withTopics(participants.stream().map(each ->
                        new DescribeTransactionsResponse.Topic(each.topic(), each.partitionIds())).toList());
    }

    ListTransactionsResponse list(ListTransactionsRequest request, long wallMs) {
        Set<TransactionState> states = new HashSet<>();
        var unknown = new ArrayList<String>();
        for (String each : request.stateFilters()) {
            TransactionState state = TransactionState.named(each);
            if (state == null) unknown.add(each);
            else states.add(state);
        }
        String regex = request.transactionalIdPattern();
        boolean byPattern = regex != null && !regex.isEmpty();
        if (byPattern && !TopicPatterns.complaint(regex).isEmpty()) {
            return ListTransactionsResponse.DEFAULT.withErrorCode(Errors.INVALID_REGULAR_EXPRESSION);
        }
        Pattern pattern = byPattern ? Pattern.compile(regex) : null;
        var found = new ArrayList<ListTransactionsResponse.Transaction>();
        ids.all().forEach((id, value) -> {
            TransactionState state = TransactionalIds.state(value);
            boolean wanted = state != TransactionState.DEAD
                    && (request.stateFilters().isEmpty() || states.contains(state))
                    && (request.producerIdFilters().isEmpty()
                            || request.producerIdFilters().contains(value.producerId()))
                    && (request.durationFilter() < 0
                            || wallMs - value.transactionStartTimestampMs() > request.durationFilter())
                    && (pattern == null || pattern.matches(id));
            if (wanted) {
                found.add(new ListTransactionsResponse.Transaction(id, value.producerId(), state.toString()));
            }
        });
        return ListTransactionsResponse.DEFAULT.withUnknownStateFilters(unknown).withTransactionStates(found);
    }
}
