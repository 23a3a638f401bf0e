package moldau.base.metrics;

/// What was read of a metric.
public sealed interface Reading {
    record Value(double value) implements Reading {}

    record Count(long count) implements Reading {}

    record Values(Spread spread) implements Reading {}

    /// A word, such as a state.
    record Text(String text) implements Reading {}

    /// Both together, as parts of one whole.
    default Reading plus(Reading other) {
        return switch (this) {
            case Value(double value) -> new Value(value + ((Value) other).value);
            case Count(long count) -> new Count(count + ((Count) other).count);
            case Text _ -> other;
            case Values(Spread spread) -> new Values(spread.plus(((Values) other).spread));
        };
    }
}
