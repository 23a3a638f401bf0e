package moldau.streams.engine.store;

import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.query.Position;

/// A store's position in the input topics, noted at each change. Most changes come from the
/// partition of the one before, so that only a number moves; other threads may read.
///
/// Whoever changes a store holds this monitor until the position has moved too, so that a [PositionedRead] finds both
/// or neither. It is taken before the monitor of the store's cache.
public final class StorePosition {
    private static final String VERSION_HEADER = "v";
    private static final String POSITION_HEADER = "c";

    private final Position position = Position.emptyPosition();
    /// Null of a store that keeps nothing apart.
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

    /// @param topic null if no input record is at work: then nothing moves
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

    /// Has the position move when the store is restored, too.
    void follow(StateStoreContext context, String store) {
        if (context instanceof StoreContext own) own.restoresPosition(store, this);
    }

    /// The headers of a changelog's record, with the position that the store has by it. They are Kafka's: `v` has the
    /// version, `c` the position.
    ///
    /// @param headers null if it has none of its own
    public Headers stamp(Headers headers) {
        Headers stamped = headers == null ? new RecordHeaders() : new RecordHeaders(headers);
        return stamped.add(VERSION_HEADER, new byte[] {0}).add(POSITION_HEADER, DiskPosition.write(position(), false));
    }

    /// Moves on to what a record of the changelog says, and takes that out of its headers.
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
        if (committed != null && CommittedReads.areAsked()) return committed.copy();
        settle();
        return position.copy();
    }

    /// A store on disk has written what it has up to there.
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
