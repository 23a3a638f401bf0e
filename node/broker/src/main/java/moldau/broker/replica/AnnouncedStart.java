package moldau.broker.replica;

/// Decides how far the follower of a tiered partition believes the log start offset that its leader announces, in one
/// leader epoch. Everything below a start offset that is believed is deleted from remote storage later.
///
/// A Moldau leader is always believed. An Apache broker that does not serve the remote part of the log announces the
/// first offset on its own disk, although nobody has deleted the records below it. So the start offset of any other
/// leader counts only when it has risen while that broker leads, which takes retention or a DeleteRecords request.
final class AnnouncedStart {
    static final long UNKNOWN = -1;

    private final boolean isLeaderMoldau;
    private long first = UNKNOWN;
    private long diskStart = UNKNOWN;

    AnnouncedStart(boolean isLeaderMoldau) {
        this.isLeaderMoldau = isLeaderMoldau;
    }

    /// Whether the leader still has to be asked for the first offset on its disk.
    boolean needsDiskStart() {
        return !isLeaderMoldau && diskStart == UNKNOWN;
    }

    void diskStartsAt(long offset) {
        diskStart = Math.max(0, offset);
    }

    /// @return `announced` if the records below it were deleted on purpose, and otherwise [#UNKNOWN]
    long believed(long announced) {
        if (isLeaderMoldau) return announced;
        if (first == UNKNOWN) first = announced;
        // An Apache broker whose plug-in does not find our segments moves its start to its disk soon after it leads.
        boolean hasRisen = announced > first && diskStart != UNKNOWN && announced != diskStart;
        return hasRisen ? announced : UNKNOWN;
    }
}
