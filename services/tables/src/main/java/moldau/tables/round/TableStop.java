package moldau.tables.round;

/// The reason why a table cannot go on until a person has decided something.
public final class TableStop extends RuntimeException {
    /// The answers to [Cause#SOURCE_COLUMN].
    public static final String RENAMED = "renamed";
    public static final String REPLACED = "replaced";
    private static final long serialVersionUID = 1;
    private static final String REBUILD = "delete the table to build it again from the topic";

    public enum Cause {
        GAP(true, "run `moldau table resume` to go on without these records"),
        OTHER_TOPIC(true, "run `moldau table resume --offsets same` if the topic was restored or mirrored with its"
                + " offsets, or `--offsets earliest` if all of its records are new"),
        TRUNCATED_LOG(true, "run `moldau table resume` to keep those rows and go on, or " + REBUILD),
        MISSED_TOMBSTONES(true, REBUILD + ", or run `moldau table resume` if rows of deleted keys may stay"),
        SOURCE_COLUMN(true, "run `moldau table resume` with `--column renamed` if that is one column, or with"
                + " `--column replaced` if the first was dropped and the second added"),
        SOURCE_KEY(true, "write a new table from a new snapshot of the source, or run `moldau table resume` to keep the"
                + " earlier rows beside the new ones"),
        TRUNCATED_SOURCE(true, "run `moldau table resume` to keep the earlier rows, or write a new table from a new"
                + " snapshot of the source"),
        AMBIGUOUS_KEYS(false, "start the writer with `--key-as schema`, or with `--key-as bytes` for numbers"),
        NO_DAYS(false, "name another column in --partition-by"),
        NOTHING_FITS(true, "check --registry, --schema and --value-as, or run `moldau table resume` to keep these"
                + " records as errors"),
        FOREIGN_ROWS(true, "run `moldau table resume` to go on with the rows as they are, or " + REBUILD),
        FOREIGN_LAYOUT(false, "undo that change, or " + REBUILD),
        OTHER_TABLE(false, "choose another place or namespace, or " + REBUILD);

        private final boolean isResumable;
        private final String wayOn;

        Cause(boolean isResumable, String wayOn) {
            this.isResumable = isResumable;
            this.wayOn = wayOn;
        }

        public boolean isResumable() {
            return isResumable;
        }

        public boolean isForeign() {
            return this == FOREIGN_ROWS || this == FOREIGN_LAYOUT;
        }

        /// Whether other options or a new record may end it, which only another read can show.
        public boolean mayPass() {
            return this == NOTHING_FITS || this == AMBIGUOUS_KEYS;
        }

        public String wayOn() {
            return wayOn;
        }
    }

    private final Cause reason;

    public TableStop(Cause reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    public Cause reason() {
        return reason;
    }

    /// Identifies the stops that one decision to go on covers.
    public String signature() {
        return reason == Cause.NOTHING_FITS ? reason.name() : LastCommit.digest(getMessage());
    }

    /// As [#signature()], for a stop that asks a question.
    public String signature(String answer) {
        return signature() + "-" + answer;
    }
}
