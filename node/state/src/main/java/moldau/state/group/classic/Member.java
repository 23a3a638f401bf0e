package moldau.state.group.classic;

import java.util.Arrays;
import java.util.List;
import moldau.base.NotReplayed;
import moldau.state.Machine;
import moldau.state.PendingReply;
import moldau.state.group.common.MembershipEvent.Who;
import moldau.wire.message.JoinGroupResponse;
import moldau.wire.message.SyncGroupResponse;

/// A member of a classic group.
public final class Member {
    public static final byte[] NOTHING = {};

    /// A way of assigning partitions that a member supports, with what it tells the leader for it.
    public record Protocol(String name, byte[] metadata) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Protocol(String otherName, byte[] otherMetadata)
                    && name.equals(otherName)
                    && Arrays.equals(metadata, otherMetadata);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }

    /// Where a member comes from and how long it may be silent.
    public record Origin(String clientId, String host, int sessionTimeoutMs, int rebalanceTimeoutMs) {
    }

    public final String id;
    /// `group.instance.id` of a static member (KIP-345), null for a dynamic one.
    public final String instanceId;

    private Origin origin;
    @NotReplayed("Only the chosen protocol is stored.")
    private List<Protocol> protocols;
    private byte[] assignment = NOTHING;

    @NotReplayed("A request that waits is refused when the leadership ends.")
    private PendingReply<JoinGroupResponse> joining;
    @NotReplayed("A request that waits is refused when the leadership ends.")
    private int joiningVersion;
    @NotReplayed("A request that waits is refused when the leadership ends.")
    private PendingReply<SyncGroupResponse> syncing;
    @NotReplayed("Each member gets a new session from a new leader.")
    private boolean fresh;
    @NotReplayed("Each member gets a new session from a new leader.")
    private long sessionDeadlineMs = Machine.NEVER;

    Member(String id, String instanceId, Origin origin, List<Protocol> protocols) {
        this.id = id;
        this.instanceId = instanceId;
        this.origin = origin;
        this.protocols = List.copyOf(protocols);
    }

    boolean isStatic() {
        return instanceId != null;
    }

    Who who() {
        return new Who(id, instanceId, origin.clientId(), origin.host());
    }

    public Origin origin() {
        return origin;
    }

    public List<Protocol> protocols() {
        return protocols;
    }

    void update(Origin origin, List<Protocol> protocols) {
        this.origin = origin;
        this.protocols = List.copyOf(protocols);
    }

    /// Takes over what a record says of this member. The coordinator that wrote the record also knows the protocols
    /// that were not chosen, and keeps them. In a replay, the protocol of an earlier record is replaced.
    void adopt(Member stored) {
        update(stored.origin, protocols.containsAll(stored.protocols) ? protocols : stored.protocols);
    }

    public byte[] assignment() {
        return assignment;
    }

    void assign(byte[] assignment) {
        this.assignment = assignment;
    }

    /// What the member tells under `protocol`; nothing if it does not support it.
    public byte[] metadata(String protocol) {
        for (Protocol each : protocols) {
            if (each.name().equals(protocol)) return each.metadata();
        }
        return NOTHING;
    }

    /// The first protocol it likes of those in `candidates`.
    String vote(List<String> candidates) {
        for (Protocol each : protocols) {
            if (candidates.contains(each.name())) return each.name();
        }
        throw new IllegalStateException(id + " supports none of " + candidates);
    }

    /// It waits for the rebalance to end.
    boolean isJoining() {
        return joining != null;
    }

    /// It waits for its assignment.
    boolean isSyncing() {
        return syncing != null;
    }

    /// Parks the answer to its JoinGroup. It has to be taken before another is parked.
    void parkJoin(PendingReply<JoinGroupResponse> owed, int version) {
        assert joining == null : "joins twice";
        joining = owed;
        joiningVersion = version;
        if (!fresh) sessionDeadlineMs = Machine.NEVER;
    }

    int joiningVersion() {
        return joiningVersion;
    }

    PendingReply<JoinGroupResponse> takeJoin() {
        PendingReply<JoinGroupResponse> taken = joining;
        joining = null;
        return taken;
    }

    void parkSync(PendingReply<SyncGroupResponse> owed) {
        assert syncing == null : "syncs twice";
        syncing = owed;
        sessionDeadlineMs = Machine.NEVER;
    }

    PendingReply<SyncGroupResponse> takeSync() {
        PendingReply<SyncGroupResponse> taken = syncing;
        syncing = null;
        return taken;
    }

    /// It joined for the first time and does not know its id yet: it can send no heartbeats, and
    /// may be taken for gone even while it waits.
    void isFresh(long deadlineMs) {
        fresh = true;
        sessionDeadlineMs = deadlineMs;
    }

    /// A sign of life. While the member waits for us, it need not give any.
    public void renew(long nowMs) {
        if (joining != null) return;
        fresh = false;
        if (syncing == null) sessionDeadlineMs = nowMs + origin.sessionTimeoutMs();
    }

    void endSession(long nowMs) {
        sessionDeadlineMs = nowMs;
    }

    /// When it is taken for gone; `Machine.NEVER` while it waits for us.
    long sessionDeadlineMs() {
        return sessionDeadlineMs;
    }
}
