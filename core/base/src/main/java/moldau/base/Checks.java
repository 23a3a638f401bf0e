package moldau.base;

/// Nodes run with assertions on, so an assertion has to be cheap. Guard a costly one with [#ALL]: `assert !Checks.ALL
/// || batch.isIntact()`.
public final class Checks {
    /// Whether costly assertions are wanted too, as in tests and the simulator: `-Dmoldau.checks=all`.
    public static final boolean ALL = "all".equals(System.getProperty("moldau.checks"));

    private Checks() {}
}
