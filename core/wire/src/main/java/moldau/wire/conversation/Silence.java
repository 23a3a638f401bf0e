package moldau.wire.conversation;

/// Why there is no answer to a request.
///
/// @param why in words
public record Silence(Cause cause, String why) {
    public enum Cause {
        /// The connection failed, broke or was closed, or nothing came in time: perhaps the request was carried
        /// out all the same.
        UNREACHABLE,
        /// The two ends could not agree by TLS on whom they speak to, or how.
        UNSAFE,
        /// We are not let in.
        DENIED,
        /// The node has no version of the request in which it could be said. It was not sent.
        UNSUPPORTED
    }

    static Silence unreachable(String why) {
        return new Silence(Cause.UNREACHABLE, why);
    }

    @Override
    public String toString() {
        return why;
    }
}
