package moldau.log;

/// Something that a log has to read before it can go on, and that would hold up its event loop. It is made on the loop,
/// runs piece by piece on `Work`, and is finished on the loop, where the log takes the result.
///
/// A log that has changed meanwhile takes nothing. So the caller asks the log again until it needs no further read.
public abstract class LogRead {
    /// A piece reads about this much, so that the long read of one log does not keep short ones waiting.
    static final int PIECE_BYTES = 4 << 20;
    private static final int FILES_MAX = 4;

    final LogView view;

    LogRead(Log log) {
        this.view = new LogView(log);
    }

    /// Reads the next piece. Blocks. On any thread, one piece after the other.
    ///
    /// @return whether it was the last one
    public final boolean run() {
        var bench = new Workbench(view.disk, FILES_MAX);
        try {
            return readPiece(bench);
        } finally {
            bench.close();
        }
    }

    /// Whether the log is still as it was read. If not, a failure of [#run] says nothing about the disk.
    public boolean isCurrent() {
        return view.isCurrent();
    }

    /// Hands the result to the log, after the last piece.
    public final void finish() {
        if (isCurrent()) apply();
    }

    /// All of it, for a caller that owns the log and may block.
    final void runAndFinish() {
        while (!run());
        finish();
    }

    abstract boolean readPiece(Workbench bench);

    abstract void apply();
}
