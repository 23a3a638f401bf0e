package moldau.base.metrics;

/// The value of a metric at one moment.
public sealed interface Reading {
    record Value(double value) implements Reading {}

    record Count(long count) implements Reading {}

    record Values(HistogramSnapshot spread) implements Reading {}

    /// A word, such as a state.
    record Text(String text) implements Reading {}

    /// Adds two partial readings of the same metric. Of two texts, `other` wins.
    default Reading plus(Reading other) {
        return switch (this) {
            case Value(double value) -> new Value(value + ((Value) other).value);
            case Count(long count) -> new Count(count + ((Count) other).count);
            case Text _ -> other;
            case Values(HistogramSnapshot spread) -> new Values(spread.plus(((Values) other).spread));
        };
    }
}
