package moldau.streams.engine.store;

import moldau.streams.state.AggregationWithHeaders;
import moldau.streams.state.ValueAndTimestamp;
import moldau.streams.state.ValueTimestampHeaders;

/// Converts a store's elements to the form that a query expects, such as plain values from a timestamped store.
public enum Elements {
    VALUES {
        @Override
        Object of(Object element) {
            return switch (element) {
                case ValueAndTimestamp<?> timestamped -> timestamped.value();
                case ValueTimestampHeaders<?> whole -> whole.value();
                case AggregationWithHeaders<?> whole -> whole.aggregation();
                case null, default -> element;
            };
        }
    },
    TIMESTAMPED {
        @Override
        Object of(Object element) {
            return element instanceof ValueTimestampHeaders<?> whole
                    ? ValueAndTimestamp.make(whole.value(), whole.timestamp()) : element;
        }
    },
    WHOLE {
        @Override
        Object of(Object element) {
            return element;
        }
    };

    /// @param element may be null
    abstract Object of(Object element);

    @SuppressWarnings("unchecked")
    <V> V view(Object element) {
        return (V) of(element);
    }
}
