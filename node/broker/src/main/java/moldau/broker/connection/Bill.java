package moldau.broker.connection;

/// What one request costs its client's quotas. On the connection's loop, but for [#worked].
public interface Bill {
    /// Who opens them.
    @FunctionalInterface
    interface Source {
        /// Nobody has a quota.
        Source NONE = (_, _) -> null;

        /// A request has come.
        ///
        /// @param bytes of its frame
        /// @return null if no quota concerns it
        Bill open(Request request, int bytes);
    }

    /// Whether the request itself has used up a quota: no other is to start before it is answered.
    boolean isOverdrawn();

    /// Bytes of records that the answer may hold, but for its first batch; 0 for no batch at all.
    int readBytesMax();

    /// A loop has spent time on the request. On any loop, also after it was answered.
    void worked(long nanos);

    /// The request is answered.
    ///
    /// @param answerBytes of the frame; 0 without one
    /// @param saidMs the time of throttling that is in the answer already, which is the controller's
    /// @return for how many milliseconds the connection is not to be read; if for any, [#unmuted] follows
    int settle(long answerBytes, int saidMs);

    /// The connection is read again, or closed.
    void unmuted();
}
