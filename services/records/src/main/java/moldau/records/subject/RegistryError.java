package moldau.records.subject;

import moldau.base.Printable;

/// A refusal, with the code by which clients of Confluent's API know it. The first three digits of a code are its
/// status of HTTP.
public final class RegistryError extends RuntimeException {
    public static final int BAD_REQUEST = 400;
    public static final int NOT_LOGGED_IN = 40101;
    public static final int FORBIDDEN = 40301;
    public static final int NO_PATH = 404;
    public static final int NO_SUBJECT = 40401;
    public static final int NO_VERSION = 40402;
    public static final int NO_SCHEMA = 40403;
    public static final int SUBJECT_DELETED = 40404;
    public static final int SUBJECT_NOT_DELETED = 40405;
    public static final int VERSION_DELETED = 40406;
    public static final int VERSION_NOT_DELETED = 40407;
    public static final int NO_CONFIG = 40408;
    public static final int NO_MODE = 40409;
    public static final int WRONG_METHOD = 405;
    public static final int INCOMPATIBLE = 40901;
    public static final int INVALID_SCHEMA = 42201;
    public static final int INVALID_VERSION = 42202;
    public static final int INVALID_LEVEL = 42203;
    public static final int INVALID_MODE = 42204;
    public static final int NOT_PERMITTED = 42205;
    public static final int REFERRED_TO = 42206;
    public static final int OTHER_ID = 42207;
    public static final int INVALID_SUBJECT = 42208;
    public static final int TOO_LARGE = 42209;
    public static final int CONTEXT_NOT_EMPTY = 42211;
    public static final int STORE_FAILED = 50001;
    public static final int TIMED_OUT = 50002;

    private final int code;

    public RegistryError(int code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    public static RegistryError noSubject(String subject) {
        return new RegistryError(NO_SUBJECT, "subject '" + Printable.of(subject) + "' was not found");
    }

    public int code() {
        return code;
    }

    public int status() {
        return code < 1000 ? code : code / 100;
    }
}
