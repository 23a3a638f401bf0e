package moldau.state.group.common;

/// The settings for removing disconnected members in [MemberConnections], and a callback for each removal.
public interface DisconnectPolicy {
    /// Which disconnected members may be removed before their session ends.
    enum Removable {
        NONE,
        /// Those whose client has said that it reconnects at once.
        SAFE,
        ALL;

        boolean includes(Caller.Connection member) {
            return this == ALL || this == SAFE && member.reconnectsAtOnce();
        }
    }

    /// @param silenceMsMin for how long a member must have been silent in any case
    /// @param hastensHeartbeats whether Moldau's clients are asked for more heartbeats than Kafka's default
    record Terms(Removable removable, int silenceMsMin, boolean hastensHeartbeats) {
        public static final Terms OFF = new Terms(Removable.NONE, 0, false);
        public static final Terms DEFAULT = new Terms(Removable.SAFE, 0, true);
    }

    /// @param last the member's last request
    /// @param closedMs for how long its connection has been closed
    /// @param silentMs for how long it has sent nothing
    record Removal(String groupId, String memberId, Caller last, long closedMs, long silentMs) {}

    /// The terms for the members of a group that use this protocol. They may change at any time.
    Terms terms(String groupId, GroupType protocol);

    default void removed(Removal removal) {}
}
