package moldau.streams.engine.store;

import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.query.Position;

/// A store's position in its input topics, updated on each write. Consecutive writes usually come from the same
/// partition, so only one offset field changes. Other threads may read it.
///
/// A writer holds this monitor while it updates both the store and the position, so that a [PositionedRead] sees both
/// or neither. Lock it before the monitor of the store's cache.
public final class StorePosition {
    private static final String VERSION_HEADER = "v";
    private static final String POSITION_HEADER = "c";

    private final Position position = Position.emptyPosition();
    /// The position at the last commit. Null for a store that does not buffer uncommitted writes.
    private Position committed;
    private String topic;
    private int partition;
    private volatile long offset = -1;

    /// Returns the position below all layers and caches, or null if the application has supplied its own store.
    static StorePosition of(StateStore store) {
        return switch (store) {
            case DiskLifecycle disk -> disk.progress();
            case MemoryLifecycle memory -> memory.progress();
            case DelegatingStore outer -> of(outer.lifecycle());
            default -> null;
        };
    }

    /// @param topic null if there is no current input record, in which case the position does not change
    public void note(String topic, int partition, long offset) {
        if (topic == null) return;
        if (!topic.equals(this.topic) || partition != this.partition) {
            synchronized (this) {
                settle();
                this.topic = topic;
                this.partition = partition;
                this.offset = offset;
            }
        } else if (offset > this.offset) {
            this.offset = offset;
        }
    }

    /// Registers this position with the task, so that restoration advances it too.
    void follow(StateStoreContext context, String store) {
        if (context instanceof StoreContext own) own.restoresPosition(store, this);
    }

    /// Adds the store's position to a changelog record's headers, as Kafka does: `v` is the version and `c` the
    /// position.
    ///
    /// @param headers null if it has none of its own
    public Headers stamp(Headers headers) {
        Headers stamped = headers == null ? new RecordHeaders() : new RecordHeaders(headers);
        return stamped.add(VERSION_HEADER, new byte[] {0}).add(POSITION_HEADER, DiskPosition.write(position(), false));
    }

    /// Advances to the position in a changelog record's headers, and removes those headers.
    public void restore(Headers headers) {
        var stamp = headers.lastHeader(POSITION_HEADER);
        if (stamp == null || headers.lastHeader(VERSION_HEADER) == null) return;
        merge(DiskPosition.read(stamp.value()));
        headers.remove(VERSION_HEADER).remove(POSITION_HEADER);
    }

    private void settle() {
        if (topic != null) position.withComponent(topic, partition, offset);
    }

    synchronized Position position() {
        if (committed != null && CommittedReads.areRequested()) return committed.copy();
        settle();
        return position.copy();
    }

    /// Records the position up to which a persistent store has committed.
    synchronized void committed(Position position) {
        committed = position;
    }

    /// Makes a change that brings the store to another position. If the change fails, the position stays.
    public synchronized void moveTo(StorePosition reached, Runnable change) {
        change.run();
        merge(reached.position());
    }

    synchronized void merge(Position other) {
        position.merge(other);
    }
}
