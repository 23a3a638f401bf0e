package moldau.proxy;

import moldau.client.Refused;
import moldau.http.Refusal;
import moldau.records.subject.RegistryError;
import moldau.wire.Errors;

/// A refusal, with the code by which clients of Confluent's REST Proxy know it. The first three digits of a code are
/// its HTTP status.
final class ProxyError extends RuntimeException {
    static final int BAD_REQUEST = 400;
    static final int NOT_AUTHENTICATED = 40101;
    static final int FORBIDDEN = 40301;
    static final int NOT_FOUND = 404;
    static final int NO_TOPIC = 40401;
    static final int NO_PARTITION = 40402;
    static final int NO_CONSUMER = 40403;
    static final int WRONG_FORMAT = 40601;
    static final int CONFLICT = 409;
    static final int ALREADY_SUBSCRIBED = 40901;
    static final int NAME_IN_USE = 40902;
    static final int WRONG_STATE = 40903;
    static final int TOO_LARGE = 413;
    static final int WRONG_MEDIA_TYPE = 415;
    static final int INVALID = 422;
    static final int NO_KEY_SCHEMA = 42201;
    static final int NO_VALUE_SCHEMA = 42202;
    static final int SCHEMA_MISMATCH = 42203;
    static final int INVALID_CONSUMER_SETTING = 42204;
    static final int INVALID_SCHEMA = 42205;
    static final int NO_SUCH_SCHEMA = 42207;
    static final int INVALID_BATCH = 42208;
    static final int TOO_MANY = 429;
    static final int BROKER_FAILED = 50002;
    static final int BROKER_MAY_RECOVER = 50003;
    static final int UNAVAILABLE = 503;

    private static final long serialVersionUID = 1;

    private final int code;

    ProxyError(int code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    /// @return null if the failure is a bug, and not a refusal
    static ProxyError of(Throwable failure) {
        return switch (failure) {
            case ProxyError e -> e;
            case Refused e -> new ProxyError(code(e), e.getMessage());
            case RegistryError e -> new ProxyError(e.status() == 401 || e.status() == 403 ? FORBIDDEN
                    : e.status() >= 500 ? UNAVAILABLE : e.status(), "schema registry: " + e.getMessage());
            default -> {
                Refusal refusal = Refusal.of(failure);
                yield refusal == null ? null : new ProxyError(refusal.status() == 401 ? NOT_AUTHENTICATED
                        : refusal.status() == 403 ? FORBIDDEN : refusal.status(), refusal.getMessage());
            }
        };
    }

    private static int code(Refused refused) {
        return switch (refused.code()) {
            case Errors.SASL_AUTHENTICATION_FAILED -> refused.isByTls() ? UNAVAILABLE : NOT_AUTHENTICATED;
            case Errors.TOPIC_AUTHORIZATION_FAILED, Errors.GROUP_AUTHORIZATION_FAILED,
                Errors.CLUSTER_AUTHORIZATION_FAILED -> FORBIDDEN;
            case Errors.UNKNOWN_TOPIC_OR_PARTITION -> NO_TOPIC;
            case Errors.MESSAGE_TOO_LARGE, Errors.RECORD_LIST_TOO_LARGE -> TOO_LARGE;
            case Errors.INVALID_RECORD, Errors.INVALID_TIMESTAMP, Errors.INVALID_TOPIC_EXCEPTION -> INVALID;
            default -> Errors.retriable(refused.code()) ? UNAVAILABLE : CONFLICT;
        };
    }

    /// The same refusal, with the place in the request that caused it.
    ProxyError at(String place) {
        return new ProxyError(code, place + ": " + getMessage());
    }

    ProxyError as(int otherCode) {
        return new ProxyError(otherCode, getMessage());
    }

    int code() {
        return code;
    }

    int status() {
        return code < 1000 ? code : code / 100;
    }
}
