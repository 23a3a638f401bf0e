package moldau.client;

import moldau.wire.Errors;

/// The cluster said no. Carries Kafka's error code and, where there is one, the broker's own words.
public final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final short code;
    private final String words;
    private final boolean isByTls;
    private final int throttleTimeMs;

    /// @param subject what it is about, such as a topic; empty for none
    /// @param words of the broker; null for none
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

    /// The two ends could not agree on whom they speak to, or how: trying again is in vain. Kafka's
    /// protocol has no code for it.
    public static Refused unsafe(String subject, String words) {
        return new Refused(Errors.SASL_AUTHENTICATION_FAILED, subject, words, true, 0);
    }

    /// Whether it failed before anything was asked, at the handshake of TLS.
    public boolean isByTls() {
        return isByTls;
    }

    /// The broker's own words, or what the code means; the message without its subject.
    public String words() {
        return words;
    }

    /// How long to wait before asking again, if it is a quota that refused; else 0.
    public int throttleTimeMs() {
        return throttleTimeMs;
    }

    public short code() {
        return code;
    }

    /// Such as `UNKNOWN_TOPIC_OR_PARTITION`.
    public String codeName() {
        return isByTls ? "TLS_HANDSHAKE_FAILED" : Errors.name(code);
    }

    /// Throws if `code` is an error.
    public static void check(short code, String subject, String words) {
        if (code != Errors.NONE) throw new Refused(code, subject, words);
    }

    /// As above, where a quota may refuse.
    ///
    /// @param throttleTimeMs of the answer
    public static void check(short code, String subject, String words, int throttleTimeMs) {
        if (code == Errors.THROTTLING_QUOTA_EXCEEDED) throw new Refused(code, subject, words, false, throttleTimeMs);
        check(code, subject, words);
    }
}
