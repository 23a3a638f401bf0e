package moldau.cli.race.generator;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Sequence;

/// The batches that were sent and not yet read. The consumer must get each once, whole, and in its producer's order.
final class DeliveryLedger {
    private record Key(long producerId, int partition) {}

    /// What one producer has sent to one partition.
    private static final class Account {
        final ArrayDeque<Long> dueNanos = new ArrayDeque<>(2);
        int sentSequence;
        int readSequence;
    }

    private final Map<Key, Account> accounts = new HashMap<>();
    private final int recordsPerBatch;
    private long unread;

    DeliveryLedger(int recordsPerBatch) {
        this.recordsPerBatch = recordsPerBatch;
    }

    /// Records a sent batch, and returns its base sequence number.
    int send(long producerId, int partition, long dueNanos) {
        Account account = accounts.computeIfAbsent(new Key(producerId, partition), _ -> new Account());
        int sequence = account.sentSequence;
        account.sentSequence = Sequence.plus(sequence, recordsPerBatch);
        account.dueNanos.add(dueNanos);
        unread++;
        return sequence;
    }

    /// Checks that a consumed batch is the next one of its producer, and returns its scheduled send time.
    long read(int partition, Batch batch) throws IOException {
        Account account = accounts.get(new Key(batch.producerId(), partition));
        if (account == null || account.dueNanos.isEmpty() || batch.baseSequence() != account.readSequence
                || batch.recordCount() != recordsPerBatch) {
            throw new IOException("the consumer of partition " + partition
                    + " got a batch that is not the next one of its producer: " + batch);
        }
        account.readSequence = Sequence.plus(account.readSequence, recordsPerBatch);
        unread--;
        return account.dueNanos.remove();
    }

    long unreadBatches() {
        return unread;
    }
}
