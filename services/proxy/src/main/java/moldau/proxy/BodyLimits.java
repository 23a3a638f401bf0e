package moldau.proxy;

/// How large a request may be, and what it is charged. A request is charged for what has arrived, not for what it
/// announces, so that a slow sender holds little.
final class BodyLimits {
    static final int BODY_BYTES_MAX = 8 << 20;
    static final int RECORDS_MAX = 50_000;
    /// A byte is held in the body, in its record and in the producer's batch, and an array is copied when it grows.
    static final int COPIES = 4;
    /// The objects of one record or header, and its part of the response.
    static final int BYTES_PER_RECORD = 256;

    private BodyLimits() {}
}
