package moldau.wire.conversation;

/// Why a request got no response.
///
/// @param why a description for error messages
public record Silence(Cause cause, String why) {
    public enum Cause {
        /// The connection failed, broke or was closed, or nothing came in time: perhaps the request was carried
        /// out all the same.
        UNREACHABLE,
        /// The TLS handshake failed.
        UNSAFE,
        /// Authentication failed.
        DENIED,
        /// The node supports no API version that can express the request, so it was not sent.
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
