package moldau.broker.connection;

/// Charges one request to its client's quotas. It is used on the connection's event loop, except for [#worked].
public interface Bill {
    /// Creates the bill for each request.
    @FunctionalInterface
    interface Source {
        /// Nobody has a quota.
        Source NONE = (_, _) -> null;

        /// Starts charging a request that has arrived.
        ///
        /// @param bytes the size of its frame
        /// @return null if no quota applies to it
        Bill open(Request request, int bytes);
    }

    /// Whether this request has exceeded a quota, so that the connection's next request must wait for its response.
    boolean isOverdrawn();

    /// Returns how many bytes of records the quota allows in the response. The first batch may exceed this, unless it
    /// is 0.
    int readBytesMax();

    /// Charges event loop time to the request. It may be called on any loop, even after the response.
    void worked(long nanos);

    /// Charges the response, and computes the throttle time.
    ///
    /// @param answerBytes the response's size, or 0 if there is none
    /// @param saidMs the throttle time that the controller has already put into the response
    /// @return the milliseconds for which to mute the connection; if positive, [#unmuted] must be called afterwards
    int settle(long answerBytes, int saidMs);

    /// Called when the throttled connection is unmuted or closed.
    void unmuted();
}
