package moldau.broker.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import moldau.wire.Errors;
import org.junit.jupiter.api.Test;

/// The error codes that producers get when their transaction's coordinator refuses a partition.
class TransactionErrorsTest {
    @Test
    void onlyProducersThatRetryItHearThatThePreviousTransactionIsCompleting() {
        assertEquals(Errors.NOT_ENOUGH_REPLICAS, TransactionErrors.ofProduce(Errors.CONCURRENT_TRANSACTIONS, 11));
        assertEquals(Errors.CONCURRENT_TRANSACTIONS, TransactionErrors.ofProduce(Errors.CONCURRENT_TRANSACTIONS, 12));
    }
}
