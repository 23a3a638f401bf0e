package moldau.client;

import moldau.wire.Errors;

/// The cluster rejected a request. The exception has Kafka's error code, and the broker's message if there is one.
public final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final short code;
    private final String words;
    private final boolean isByTls;
    private final int throttleTimeMs;

    /// Creates an exception for an error code.
    ///
    /// @param subject what the error concerns, such as a topic; may be empty
    /// @param words the broker's message, or null
    public Refused(short code, String subject, String words) {
        this(code, subject, words, false, 0);
    }

    private Refused(short code, String subject, String words, boolean isByTls, int throttleTimeMs) {
        String said = words == null || words.isEmpty() ? Errors.message(code) : words;
        super(subject.isEmpty() ? said : subject + ": " + said);
        this.code = code;
        this.words = said;
        this.isByTls = isByTls;
        this.throttleTimeMs = throttleTimeMs;
    }

    /// Creates an exception for a failed TLS handshake. Retrying does not help, and Kafka's protocol has no error code
    /// for it.
    public static Refused unsafe(String subject, String words) {
        return new Refused(Errors.SASL_AUTHENTICATION_FAILED, subject, words, true, 0);
    }

    /// Returns the same error with another subject.
    public Refused about(String subject) {
        return new Refused(code, subject, words, isByTls, throttleTimeMs);
    }

    /// Returns whether the TLS handshake failed, before any request was sent.
    public boolean isByTls() {
        return isByTls;
    }

    /// Returns the message without its subject: the broker's own, or else the meaning of the error code.
    public String words() {
        return words;
    }

    /// Returns how long to wait before retrying if a quota was exceeded, and otherwise 0.
    public int throttleTimeMs() {
        return throttleTimeMs;
    }

    public short code() {
        return code;
    }

    /// Returns the name of the error code, such as `UNKNOWN_TOPIC_OR_PARTITION`.
    public String codeName() {
        return isByTls ? "TLS_HANDSHAKE_FAILED" : Errors.name(code);
    }

    /// Throws if `code` is an error.
    public static void check(short code, String subject, String words) {
        if (code != Errors.NONE) throw new Refused(code, subject, words);
    }

    /// Throws if `code` is an error, for a request that a quota can reject.
    ///
    /// @param throttleTimeMs the throttle time of the response
    public static void check(short code, String subject, String words, int throttleTimeMs) {
        if (code == Errors.THROTTLING_QUOTA_EXCEEDED) throw new Refused(code, subject, words, false, throttleTimeMs);
        check(code, subject, words);
    }
}
