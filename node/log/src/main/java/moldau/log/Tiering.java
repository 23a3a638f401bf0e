package moldau.log;

/// A topic's effective remote storage settings (KIP-405, KIP-950, KIP-1241).
///
/// @param isOn `remote.storage.enable`
/// @param copies false under `remote.log.copy.disable`, and on a broker without remote storage
/// @param deletesWhenOff `remote.log.delete.on.disable`
/// @param localMs the age at which an uploaded segment is deleted locally; -1 for never
/// @param localBytes the local log's size above which uploaded segments are deleted locally; -1 for never
/// @param lagMs the age at which a closed segment is uploaded; -1 for never by age
/// @param lagBytes how many newer bytes make a closed segment due for upload; -1 for never by size
/// @param hasStore false on a broker that has no remote storage which it can use
public record Tiering(
        boolean isOn, boolean copies, boolean deletesWhenOff, long localMs, long localBytes, long lagMs,
        long lagBytes, boolean hasStore) {
    public static final Tiering OFF = new Tiering(false, true, false, -1, -1, 0, -1);

    /// On a broker that has remote storage.
    public Tiering(
            boolean isOn, boolean copies, boolean deletesWhenOff, long localMs, long localBytes, long lagMs,
            long lagBytes) {
        this(isOn, copies, deletesWhenOff, localMs, localBytes, lagMs, lagBytes, true);
    }

    /// Whether segments are uploaded, so that local retention applies and deletes only uploaded ones.
    public boolean movesOut() {
        return isOn && copies;
    }

    /// The same on a broker that has no remote storage.
    public Tiering withoutCopies() {
        return new Tiering(isOn, false, deletesWhenOff, localMs, localBytes, lagMs, lagBytes, false);
    }

    /// Whether a segment is past the local retention.
    ///
    /// @param bytesBehind the size of the local log after the segment
    boolean isBeyondLocal(long ageMs, long bytesBehind) {
        return localMs >= 0 && ageMs > localMs || localBytes >= 0 && bytesBehind >= localBytes;
    }

    /// Whether a closed segment is due for upload. If neither lag is set, it is due immediately.
    boolean isDueForCopy(long ageMs, long bytesBehind) {
        return lagMs == 0 || lagMs < 0 && lagBytes < 0 || lagMs > 0 && ageMs >= lagMs
                || lagBytes >= 0 && bytesBehind >= lagBytes || isBeyondLocal(ageMs, bytesBehind);
    }
}
