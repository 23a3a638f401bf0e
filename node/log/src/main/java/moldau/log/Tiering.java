package moldau.log;

/// What a topic's settings say of the remote tier (KIP-405, KIP-950, KIP-1241), with all inheritance resolved.
///
/// @param isOn `remote.storage.enable`
/// @param copies false under `remote.log.copy.disable`, and on a broker that has no tier
/// @param deletesWhenOff `remote.log.delete.on.disable`
/// @param localMs age at which a copied segment leaves the disk; -1 never
/// @param localBytes size of the local log above which copied segments leave it; -1 never
/// @param lagMs age at which a closed segment is copied; -1 never by age
/// @param lagBytes bytes behind a closed segment at which it is copied; -1 never by size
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

    /// Whether segments leave the disk because they were copied, and only then.
    public boolean movesOut() {
        return isOn && copies;
    }

    /// The same on a broker that has no remote storage.
    public Tiering withoutCopies() {
        return new Tiering(isOn, false, deletesWhenOff, localMs, localBytes, lagMs, lagBytes, false);
    }

    /// @param bytesBehind of the local log behind the segment
    boolean isBeyondLocal(long ageMs, long bytesBehind) {
        return localMs >= 0 && ageMs > localMs || localBytes >= 0 && bytesBehind >= localBytes;
    }

    /// As [#isBeyondLocal]. A segment that nothing would ever make due is due at once.
    boolean isDueForCopy(long ageMs, long bytesBehind) {
        return lagMs == 0 || lagMs < 0 && lagBytes < 0 || lagMs > 0 && ageMs >= lagMs
                || lagBytes >= 0 && bytesBehind >= lagBytes || isBeyondLocal(ageMs, bytesBehind);
    }
}
