package moldau.streams.query;

/// The order of a query's results.
public enum ResultOrder {
    ANY,
    ASCENDING,
    DESCENDING
}
