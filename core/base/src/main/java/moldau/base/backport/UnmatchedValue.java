package moldau.base.backport;

/// Stands in for `MatchException`, which the compiler throws when no case of an exhaustive switch applies.
public final class UnmatchedValue extends RuntimeException {
    public UnmatchedValue(String message, Throwable cause) {
        super(message, cause);
    }
}
