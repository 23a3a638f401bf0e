package moldau.tables.round;

/// The order of the steps by which a writer changes a table. Nothing else coordinates writers.
///
/// A round loads the table, writes new files, and commits them together with the offsets, only onto the version that
/// it has loaded. Of several rounds on one version at most one lands, so each record counts once. A round that fails
/// deletes nothing, because its commit may still land, and the next one loads the table again.
///
/// A sweep lists the files before it commits. If that commit lands, every listed file is of a round that has landed or
/// never can, so those that no snapshot names can go.
public record Round(Step step, Task task) {
    public static final Round BEGINNING = new Round(Step.LOAD, Task.NONE);

    public enum Task {
        NONE,
        /// Adds new records.
        READ,
        /// Merges small files, or writes one again without its deleted rows.
        MERGE,
        /// Removes the rows that are older than the table keeps them.
        EXPIRE,
        /// Expires snapshots, and deletes the files that no other snapshot names.
        SWEEP;

        /// Whether this is upkeep that writes data files.
        public boolean rewritesFiles() {
            return this == MERGE || this == EXPIRE;
        }
    }

    public enum Step { LOAD, LIST, WRITE, COMMIT, CONFIRM, DELETE, LANDED, OVERTAKEN, IDLE }

    public boolean isOver() {
        return step == Step.LANDED || step == Step.OVERTAKEN || step == Step.IDLE;
    }

    public Round loaded(Task due) {
        assert step == Step.LOAD : this;
        Step next = switch (due) {
            case NONE -> Step.IDLE;
            case READ, MERGE, EXPIRE -> Step.WRITE;
            case SWEEP -> Step.LIST;
        };
        return new Round(next, due);
    }

    public Round listed() {
        return from(Step.LIST, Step.WRITE);
    }

    public Round written(boolean hasChanges) {
        return from(Step.WRITE, hasChanges ? Step.COMMIT : Step.IDLE);
    }

    /// The place's response does not matter. It can be lost although the commit has landed. And a writer that was
    /// paused for long can succeed in creating a version file that a sweep has deleted, which no reader looks at.
    public Round commitSent() {
        return from(Step.COMMIT, Step.CONFIRM);
    }

    /// @param hasOwnSnapshot whether the table, loaded again, has the snapshot of this round
    public Round confirmed(boolean hasOwnSnapshot) {
        return from(Step.CONFIRM, !hasOwnSnapshot ? Step.OVERTAKEN : task == Task.SWEEP ? Step.DELETE : Step.LANDED);
    }

    public Round deleted() {
        return from(Step.DELETE, Step.LANDED);
    }

    private Round from(Step expected, Step next) {
        assert step == expected : this;
        return new Round(next, task);
    }
}
