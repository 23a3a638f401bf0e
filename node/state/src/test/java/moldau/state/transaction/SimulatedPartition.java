package moldau.state.transaction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import moldau.wire.Errors;

/// A partition's leader as producers and coordinators see it: what it lets in is what brokers let in.
final class SimulatedPartition {
    final int index;
    final List<Entry> log = new ArrayList<>();
    private final Map<Long, Producer> producers = new HashMap<>();
    private final Participation participation;
    private final List<Asking> asking = new ArrayList<>();

    /// A record, or a marker if `record` is null.
    record Entry(long producerId, short epoch, String record, boolean committed) {}

    private static final class Producer {
        short epoch = -1;
        int lastSequence = -1;
        boolean isOpen;
    }

    private record Writer(String id, long producerId, short epoch) {}

    private static final class Asking {
        final Writer writer;
        boolean ended;

        Asking(Writer writer) {
            this.writer = writer;
        }
    }

    /// Asks the coordinator to make a partition part of a transaction.
    interface Participation {
        void join(int partition, String id, long producerId, short epoch, Consumer<Short> verdict);
    }

    SimulatedPartition(int index, Participation participation) {
        this.index = index;
        this.participation = participation;
    }

    void produce(String id, long producerId, short epoch, int sequence, String record, Consumer<Short> answer) {
        Producer known = producers.get(producerId);
        if (known != null && known.isOpen && known.epoch == epoch) {
            answer.accept(append(producerId, epoch, sequence, record));
            return;
        }
        var asked = new Asking(new Writer(id, producerId, epoch));
        asking.add(asked);
        participation.join(index, id, producerId, epoch, verdict -> {
            // What the network says twice is heard once.
            if (!asking.remove(asked)) return;
            if (verdict != Errors.NONE) answer.accept(verdict);
            else if (asked.ended) answer.accept(Errors.TRANSACTION_ABORTABLE);
            else answer.accept(append(producerId, epoch, sequence, record));
        });
    }

    private short append(long producerId, short epoch, int sequence, String record) {
        Producer producer = producers.computeIfAbsent(producerId, _ -> new Producer());
        if (epoch < producer.epoch) return Errors.INVALID_PRODUCER_EPOCH;
        int last = epoch == producer.epoch ? producer.lastSequence : -1;
        if (sequence <= last) return Errors.NONE;
        if (sequence != last + 1) return Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
        producer.epoch = epoch;
        producer.lastSequence = sequence;
        producer.isOpen = true;
        log.add(new Entry(producerId, epoch, record, false));
        return Errors.NONE;
    }

    short mark(long producerId, short epoch, boolean committed) {
        Producer producer = producers.computeIfAbsent(producerId, _ -> new Producer());
        if (epoch == producer.epoch) return Errors.NONE;
        if (epoch < producer.epoch) return Errors.INVALID_PRODUCER_EPOCH;
        producer.epoch = epoch;
        producer.lastSequence = -1;
        producer.isOpen = false;
        log.add(new Entry(producerId, epoch, null, committed));
        for (Asking each : asking) {
            if (each.writer.producerId() == producerId && each.writer.epoch() < epoch) each.ended = true;
        }
        return Errors.NONE;
    }
}
