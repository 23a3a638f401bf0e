package moldau.base.audit;

/// A node's audit log. Its methods may be called on any thread, and never block.
public interface Audit {
    /// The error message for a client whose request is rejected because of [#refusesChanges].
    String REFUSAL = "The node cannot write its audit log, and moldau.audit.required forbids changes until it can."
            + " The node's log says why.";

    /// The no-op implementation for a node without an audit log.
    Audit OFF = new Audit() {
        @Override
        public boolean isOn() {
            return false;
        }

        @Override
        public void record(AuditEntry entry) {}
    };

    /// Whether entries are kept. Callers ask first where making an entry would cost time.
    default boolean isOn() {
        return true;
    }

    /// Takes an entry, whose time is now. An entry that cannot be written is counted as lost.
    void record(AuditEntry entry);

    /// Whether changes must be refused now, because their entries could not be written.
    default boolean refusesChanges() {
        return false;
    }

    default Health health() {
        return new Health(0, 0, null, false);
    }

    /// How well entries reach the disk.
    ///
    /// @param written entries since the start
    /// @param lost entries since the start that will never be written
    /// @param failure why nothing can be written at present; null if all is well
    /// @param hasLostLately whether an entry was lost so recently that somebody should still be warned
    record Health(long written, long lost, String failure, boolean hasLostLately) {}
}
