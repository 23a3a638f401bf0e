package moldau.apply;

import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;

/// Why a file cannot be applied, and the line to correct.
final class FileProblem extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int line;

    /// @param refusal of the cluster or the registry; null if the problem was found without them
    FileProblem(int line, String message, RuntimeException refusal) {
        super(message, refusal, false, false);
        this.line = line;
    }

    String text(String file) {
        return file + ", line " + line + ": " + Printable.escape(getMessage());
    }

    /// Converts this problem to a command failure. The failure says that nothing was changed, so use this method only
    /// before the first change.
    Failure failure(String file) {
        return Failure.of(ClusterRefusals.isDenial(getCause()) ? Exit.DENIED : Exit.FAILED,
                "M-2210 FILE_REJECTED", text(file)).hint("result", "nothing was changed").causedBy(getCause());
    }
}
