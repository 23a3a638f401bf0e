package moldau.streams;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/// Where a source starts reading if the group has no committed offset for a partition.
public class AutoOffsetReset {
    private final String strategy;
    private final Duration duration;

    private AutoOffsetReset(String strategy, Duration duration) {
        this.strategy = strategy;
        this.duration = duration;
    }

    /// Makes a missing offset an error.
    public static AutoOffsetReset none() {
        return new AutoOffsetReset("none", null);
    }

    public static AutoOffsetReset earliest() {
        return new AutoOffsetReset("earliest", null);
    }

    public static AutoOffsetReset latest() {
        return new AutoOffsetReset("latest", null);
    }

    /// Starts at the first record that is at most `duration` old.
    public static AutoOffsetReset byDuration(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("The duration of an offset reset cannot be negative: " + duration + ".");
        }
        return new AutoOffsetReset("by_duration", duration);
    }

    /// Returns `none`, `earliest`, `latest` or `by_duration`.
    public String strategy() {
        return strategy;
    }

    /// Returns the duration of `by_duration`, and is empty for the other strategies.
    public Optional<Duration> duration() {
        return Optional.ofNullable(duration);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AutoOffsetReset that && strategy.equals(that.strategy)
                && Objects.equals(duration, that.duration);
    }

    @Override
    public int hashCode() {
        return Objects.hash(strategy, duration);
    }

    @Override
    public String toString() {
        return duration == null ? strategy : strategy + ":" + duration;
    }
}
