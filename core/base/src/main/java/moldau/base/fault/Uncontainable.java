package moldau.base.fault;

/// A bug after which going on could spread wrong data. It passes every guard, and halts the node.
public final class Uncontainable extends Error {
    private static final long serialVersionUID = 1;

    /// @param why what the bug may have left wrong
    public Uncontainable(String why, Throwable bug) {
        super(why + ": " + bug, bug);
    }
}
