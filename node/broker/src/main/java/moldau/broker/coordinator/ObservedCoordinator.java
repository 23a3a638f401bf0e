package moldau.broker.coordinator;

import java.util.List;
import java.util.function.Supplier;
import moldau.broker.partition.Partition;
import moldau.state.Machine;
import moldau.state.Runtime;
import moldau.wire.batch.Batch;

/// Exposes a coordinator to a [moldau.base.Witness], which compares its state with a replay of its log.
public final class ObservedCoordinator<R> {
    private final Partition partition;
    private final Hosted<R, ?> hosted;
    private final RecordFormat<R> format;
    private final Supplier<? extends Machine<R>> making;

    ObservedCoordinator(
            Partition partition, Hosted<R, ?> hosted, RecordFormat<R> format, Supplier<? extends Machine<R>> making) {
        this.partition = partition;
        this.hosted = hosted;
        this.format = format;
        this.making = making;
    }

    public Partition partition() {
        return partition;
    }

    /// Returns the coordinator's state, or null while it loads and after it has resigned.
    public Machine<R> live() {
        return hosted.isActive() ? hosted.machine() : null;
    }

    /// The machine that a new leader would load from `batches`.
    public Machine<R> replay(List<Batch> batches) {
        Machine<R> fresh = making.get();
        var piece = new LogPiece<>(partition.log().startOffset(), format);
        piece.addAll(batches);
        piece.replayInto(Runtime.forReplay(fresh));
        return fresh;
    }
}
