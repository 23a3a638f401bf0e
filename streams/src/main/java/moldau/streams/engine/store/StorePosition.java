package moldau.streams.engine.store;

import moldau.streams.query.Position;

/// A store's position in the input topics, noted at each change. Most changes come from the
/// partition of the one before, so that only a number moves; other threads may read.
public final class StorePosition {
    private final Position position = Position.emptyPosition();
    private String topic;
    private int partition;
    private volatile long offset = -1;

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

    private void settle() {
        if (topic != null) position.withComponent(topic, partition, offset);
    }

    synchronized Position position() {
        settle();
        return position.copy();
    }

    synchronized void merge(Position other) {
        position.merge(other);
    }
}
