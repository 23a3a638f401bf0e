package moldau.streams.kstream.internals;

import java.time.Duration;
import java.util.Objects;
import moldau.streams.kstream.Suppressed;

/// The options of a [Suppressed].
///
/// @param waiting how long updates are held back; with `finalResults`, the window's grace period applies instead
/// @param finalResults whether each window is emitted once, when it closes
public record Suppression<K>(
        String name, Suppressed.BufferConfig<?> buffer, Duration waiting, boolean finalResults)
        implements Suppressed<K> {

    public Suppression {
        Objects.requireNonNull(buffer, "bufferConfig is null");
        Objects.requireNonNull(waiting, "timeToWaitForMoreEvents is null");
    }

    @Override
    public Suppressed<K> withName(String name) {
        return new Suppression<>(name, buffer, waiting, finalResults);
    }
}
