package moldau.streams.query;

/// In which order a range is answered.
public enum ResultOrder {
    ANY,
    ASCENDING,
    DESCENDING
}
