package moldau.base.fault;

/// A bug that a test throws on purpose, to see it contained. It is the only one that does not fail the run.
public final class Planted extends RuntimeException {
    private static final long serialVersionUID = 1;

    public Planted(String where) {
        super(where);
    }

    /// Whether `failure` is a planted one, or was caused by one.
    public static boolean isIn(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof Planted) return true;
        }
        return false;
    }
}
