package moldau.streams.state;

import java.util.Objects;
import moldau.client.common.header.Headers;

/// A session's aggregate, with its headers.
public final class AggregationWithHeaders<AGG> {
    private final AGG aggregation;
    private final Headers headers;

    private AggregationWithHeaders(AGG aggregation, Headers headers) {
        this.aggregation = aggregation;
        this.headers = Objects.requireNonNull(headers, "headers is null");
    }

    /// @return null if the aggregate is null
    public static <AGG> AggregationWithHeaders<AGG> make(AGG aggregation, Headers headers) {
        return aggregation == null ? null : new AggregationWithHeaders<>(aggregation, headers);
    }

    public static <AGG> AggregationWithHeaders<AGG> makeAllowNullable(
            AGG aggregation, Headers headers) {
        return new AggregationWithHeaders<>(aggregation, headers);
    }

    public static <AGG> AGG getAggregationOrNull(AggregationWithHeaders<AGG> aggregation) {
        return aggregation == null ? null : aggregation.aggregation;
    }

    public AGG aggregation() {
        return aggregation;
    }

    public Headers headers() {
        return headers;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AggregationWithHeaders<?> that
                && Objects.equals(aggregation, that.aggregation) && headers.equals(that.headers);
    }

    @Override
    public int hashCode() {
        return Objects.hash(aggregation, headers);
    }

    @Override
    public String toString() {
        return "AggregationWithHeaders{aggregation=" + aggregation + ", headers=" + headers + "}";
    }
}
