package moldau.base.sim;

import moldau.base.Path;
import moldau.base.Task;

/// Counts what each turn of an event loop asks of its disks, and fails the run above a limit. All partitions of a loop
/// wait for its turn, so work that grows with the data belongs on `Work`, or has to be cut into slices.
///
/// An operation is one system call. Listing a directory counts once for each name.
public final class TurnBudget {
    /// What a node's turns stay within, as long as single requests are as small as simulated ones.
    public static final int OPERATIONS_MAX = 1_000;
    public static final int BYTES_MAX = 4 << 20;

    private long operationsMax = Long.MAX_VALUE;
    private long bytesMax = Long.MAX_VALUE;
    private boolean isCounting;
    private long operations;
    private long bytes;
    /// It has the stack of the call that went over the limit; null if none did.
    private Throwable excess;

    /// From now on, a turn may take [#OPERATIONS_MAX] and [#BYTES_MAX].
    public void enforce() {
        enforce(OPERATIONS_MAX, BYTES_MAX);
    }

    public void enforce(long operationsMax, long bytesMax) {
        this.operationsMax = operationsMax;
        this.bytesMax = bytesMax;
    }

    /// Runs a check of the test's own, whose reads are not the node's.
    public void exempt(Task check) {
        boolean wasCounting = isCounting;
        isCounting = false;
        try {
            check.run();
        } finally {
            isCounting = wasCounting;
        }
    }

    void beginTurn() {
        isCounting = true;
        operations = 0;
        bytes = 0;
        excess = null;
    }

    void charge(Path path, int moreOperations, long moreBytes) {
        if (!isCounting) return;
        operations += moreOperations;
        bytes += moreBytes;
        if (excess == null && (operations > operationsMax || bytes > bytesMax)) excess = new Throwable(path.toString());
    }

    /// The failure waits until here, because a node would contain it as a bug of one partition.
    void endTurn() {
        isCounting = false;
        if (excess == null) return;
        throw new AssertionError("one turn took " + operations + " disk operations and " + bytes + " bytes, and may"
                + " take " + operationsMax + " and " + bytesMax + "; it went over at " + excess.getMessage(), excess);
    }
}
