package moldau.base.audit;

/// How an action ended.
///
/// @param code the name of a Kafka error or the number of an HTTP status; empty if there is none
/// @param reason in our own words, or empty. An error's message is no reason, because it may quote a secret.
public record Outcome(Status status, String code, String reason) {
    public static final Outcome SUCCESS = new Outcome(Status.SUCCESS, "", "");

    public enum Status {
        SUCCESS, FAILURE,
        /// The actor was not authenticated, or lacked a permission.
        DENIED,
        /// The action may or may not have taken effect.
        UNKNOWN
    }

    public static Outcome failure(String reason) {
        return new Outcome(Status.FAILURE, "", reason);
    }

    public static Outcome denied(String reason) {
        return new Outcome(Status.DENIED, "", reason);
    }

    public static Outcome unknown(String reason) {
        return new Outcome(Status.UNKNOWN, "", reason);
    }
}
