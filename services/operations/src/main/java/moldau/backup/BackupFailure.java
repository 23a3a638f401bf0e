package moldau.backup;

/// A backup or a restore cannot go on. The message says why, for the operator.
public final class BackupFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    public enum Kind { DAMAGED, NOT_FOUND, BUSY, REFUSED }

    private final Kind kind;

    private BackupFailure(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /// @param file the file's full path or URL
    static BackupFailure damaged(String file, String how) {
        return new BackupFailure(Kind.DAMAGED, "the backup file " + file + " " + how);
    }

    public static BackupFailure notFound(String message) {
        return new BackupFailure(Kind.NOT_FOUND, message);
    }

    /// Another backup is running.
    static BackupFailure busy(String message) {
        return new BackupFailure(Kind.BUSY, message);
    }

    public static BackupFailure refused(String message) {
        return new BackupFailure(Kind.REFUSED, message);
    }

    public Kind kind() {
        return kind;
    }
}
