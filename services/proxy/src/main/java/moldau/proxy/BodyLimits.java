package moldau.proxy;

import moldau.base.failure.InputLimit;

/// The size limits of a request, and what it is charged to the memory budget. Only bytes that have arrived are charged,
/// not the announced length, so that a slow sender holds little memory.
final class BodyLimits {
    static final int BODY_BYTES_MAX = InputLimit.PROXY_BODY.max();
    /// The memory per byte of a body: it is held in the body, its record and the producer's batch, and once more while
    /// an array grows.
    static final int COPIES = 4;
    /// The memory charged for the objects of one record or header, and for its part of the response.
    static final int BYTES_PER_RECORD = 256;

    private BodyLimits() {}
}
