package moldau.state.group.common;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.state.Machine;
import moldau.state.group.common.DisconnectPolicy.Removal;
import moldau.state.group.common.DisconnectPolicy.Terms;
import moldau.wire.message.DescribeClusterResponse;

/// Ends the session of a member whose process has ended, in groups of all types. None of this is logged.
///
/// A closed connection alone proves nothing, because proxies restart and clients close idle connections. So the member
/// must also miss its next heartbeat, and another member must be connected. That one shows that the coordinator can be
/// reached, and without it nobody would gain from the removal.
///
/// Even that is safe only for a client that has said that it reconnects at once. Others send nothing while their
/// application is busy, or close without leaving because they will be back. They keep their session, unless the group's
/// operator has asked otherwise.
public final class MemberConnections {
    /// How long a member has at least to connect again.
    static final int RECONNECT_MS = 2_000;
    /// The shorter heartbeat interval that is given to Moldau's clients, so that a missed heartbeat shows within about
    /// [#RECONNECT_MS].
    private static final int HASTENED_INTERVAL_MS = 1_000;
    /// A heartbeat is missed when it is this late, plus a quarter of the interval.
    private static final int SLACK_MS = 1_000;
    /// How often a removal is reconsidered while no other member is connected. A tick that is later than this shows
    /// that the broker itself has stalled, and may have unread heartbeats.
    private static final int CHECK_INTERVAL_MS = 500;
    /// The other members are told to send their next heartbeat this long after an expected removal.
    private static final int AFTER_REMOVAL_MS = 50;
    private static final int SWEEP_COUNT_MIN = 64;
    private static final Comparator<Contact> BY_DEADLINE =
            Comparator.<Contact>comparingLong(each -> each.deadlineMs).thenComparingLong(each -> each.number);

    private final DisconnectPolicy policy;
    private final Groups groups;
    private final Alarms alarms;
    private final Map<String, OfGroup> byGroup = new HashMap<>();
    private final Map<Object, Set<Contact>> byConnection = new HashMap<>();
    private final TreeSet<Contact> awaited = new TreeSet<>(BY_DEADLINE);
    private long numbers;
    private int contactCount;
    private int sweepAtCount = SWEEP_COUNT_MIN;
    private long removedCount;

    private static final class OfGroup {
        final String id;
        final Map<String, Contact> byMember = new HashMap<>();
        /// The one that has been connected longest comes first.
        final LinkedHashSet<Contact> connected = new LinkedHashSet<>();
        final TreeSet<Contact> awaited = new TreeSet<>(BY_DEADLINE);

        OfGroup(String id) {
            this.id = id;
        }
    }

    /// The connection state and the latest request of one member id.
    private static final class Contact {
        final OfGroup group;
        final String memberId;
        final long number;
        final HeartbeatGaps gaps = new HeartbeatGaps();
        GroupType protocol;
        Caller last;
        boolean isConnected;
        /// When it last became connected, or disconnected.
        long changedMs;
        /// For how long it had been disconnected when it last became connected.
        long awayMs;
        long intervalMs = HeartbeatGaps.UNKNOWN;
        int announcedIntervalMs;
        boolean keepsSession;
        long deadlineMs = Machine.NEVER;

        Contact(OfGroup group, String memberId, long number) {
            this.group = group;
            this.memberId = memberId;
            this.number = number;
        }
    }

    public MemberConnections(DisconnectPolicy policy, Groups groups, Alarms alarms) {
        this.policy = policy;
        this.groups = groups;
        this.alarms = alarms;
    }

    /// A classic member joins. It owes no heartbeats until it asks for its assignment.
    public void joined(Caller caller, String groupId, String memberId) {
        if (!(recordContact(caller, groupId, memberId, GroupType.CLASSIC) instanceof Contact contact)) return;
        contact.gaps.joined();
        contact.intervalMs = contact.gaps.intervalMs();
    }

    public void synced(Caller caller, String groupId, String memberId) {
        if (!(recordContact(caller, groupId, memberId, GroupType.CLASSIC) instanceof Contact contact)) return;
        contact.gaps.synced(caller.nowMs());
        contact.intervalMs = contact.gaps.intervalMs();
    }

    /// A heartbeat of the classic protocol.
    ///
    /// @param keepsSession whether the member asks for its whole session from now on; it may be of any protocol
    public void beat(Caller caller, String groupId, String memberId, boolean keepsSession) {
        if (recordContact(caller, groupId, memberId, GroupType.CLASSIC) instanceof Contact contact) {
            contact.gaps.beat(caller.nowMs());
            contact.intervalMs = contact.gaps.intervalMs();
        }
        // A closing client sends this as its last request, so its connection may already be gone.
        if (keepsSession && byGroup.get(groupId) instanceof OfGroup group
                && group.byMember.get(memberId) instanceof Contact known) {
            known.keepsSession = true;
        }
    }

    /// Records an accepted heartbeat of a protocol in which the coordinator sets the interval.
    ///
    /// @param intervalMs the group's heartbeat interval
    /// @param isFixed whether that interval must not be shortened
    /// @return the interval for the response. If another member is about to be removed, it ends just after that
    ///     removal.
    public int paced(Caller caller, String groupId, String memberId, int intervalMs, boolean isFixed) {
        Group group = groups.get(groupId);
        GroupType protocol = group == null ? GroupType.CONSUMER : group.type();
        if (!(recordContact(caller, groupId, memberId, protocol) instanceof Contact contact)) return intervalMs;
        boolean hastens = !isFixed && caller.connection().reconnectsAtOnce()
                && policy.terms(groupId, protocol).hastensHeartbeats();
        int toldMs = hastens ? Math.min(intervalMs, HASTENED_INTERVAL_MS) : intervalMs;
        // Expect the longer of the two intervals, because the member keeps the previous one if this response is lost.
        contact.intervalMs = Math.max(toldMs, contact.announcedIntervalMs);
        contact.announcedIntervalMs = toldMs;
        if (isFixed || contact.group.awaited.isEmpty()) return toldMs;
        long waitMs = contact.group.awaited.first().deadlineMs - caller.nowMs() + AFTER_REMOVAL_MS;
        return AssignmentPace.heartbeatIntervalMs(waitMs, toldMs);
    }

    /// @return null if the caller's connection is not followed
    private Contact recordContact(Caller caller, String groupId, String memberId, GroupType protocol) {
        if (caller.connection() == null) return null;
        if (contactCount >= sweepAtCount) sweep();
        OfGroup group = byGroup.computeIfAbsent(groupId, OfGroup::new);
        Contact contact = group.byMember.computeIfAbsent(memberId, _ -> {
            contactCount++;
            return new Contact(group, memberId, numbers++);
        });
        Object identity = caller.connection().identity();
        if (!contact.isConnected) {
            await(contact, Machine.NEVER);
            boolean isNew = contact.last == null || memberId.isEmpty();
            contact.awayMs = isNew ? 0 : caller.nowMs() - contact.changedMs;
            contact.changedMs = caller.nowMs();
            group.connected.add(contact);
        } else if (!identity.equals(contact.last.connection().identity())) {
            leaveConnection(contact);
        }
        byConnection.computeIfAbsent(identity, _ -> new LinkedHashSet<>()).add(contact);
        contact.isConnected = true;
        contact.protocol = protocol;
        contact.last = caller;
        return contact;
    }

    private void leaveConnection(Contact contact) {
        byConnection.computeIfPresent(contact.last.connection().identity(), (_, contacts) -> {
            contacts.remove(contact);
            return contacts.isEmpty() ? null : contacts;
        });
    }

    /// Drops the contacts that are not group members. It runs whenever the number of contacts has doubled, which bounds
    /// their memory.
    private void sweep() {
        for (OfGroup each : byGroup.values()) {
            Group group = groups.get(each.id);
            for (Contact contact : List.copyOf(each.byMember.values())) {
                if (group != null && group.hasMember(contact.memberId)) continue;
                await(contact, Machine.NEVER);
                leaveConnection(contact);
                each.connected.remove(contact);
                each.byMember.remove(contact.memberId);
                contactCount--;
            }
        }
        byGroup.values().removeIf(each -> each.byMember.isEmpty());
        sweepAtCount = Math.max(SWEEP_COUNT_MIN, 2 * contactCount);
    }

    /// Whether the last request of some member came on that connection.
    public boolean uses(Object connection) {
        return byConnection.containsKey(connection);
    }

    public void closed(Object connection, long nowMs) {
        for (Contact each : byConnection.getOrDefault(connection, Set.of())) {
            each.isConnected = false;
            each.changedMs = nowMs;
            each.group.connected.remove(each);
            if (!isRemovable(each)) continue;
            long missedMs = each.intervalMs + SLACK_MS + each.intervalMs / 4;
            long silenceMs = Math.max(missedMs, terms(each).silenceMsMin());
            // A heartbeat may have been lost with the connection, and some clients then wait until the next is due.
            long reconnectMs = Math.max(RECONNECT_MS, each.intervalMs + SLACK_MS);
            await(each, Math.max(nowMs + reconnectMs, each.last.nowMs() + silenceMs));
        }
        byConnection.remove(connection);
    }

    private Terms terms(Contact contact) {
        return policy.terms(contact.group.id, contact.protocol);
    }

    private boolean isRemovable(Contact contact) {
        return !contact.keepsSession && contact.intervalMs != HeartbeatGaps.UNKNOWN
                && terms(contact).removable().includes(contact.last.connection())
                && groups.get(contact.group.id) instanceof Group group && group.mayEndSessionEarly(contact.memberId);
    }

    private void await(Contact contact, long untilMs) {
        awaited.remove(contact);
        contact.group.awaited.remove(contact);
        contact.deadlineMs = untilMs;
        if (untilMs == Machine.NEVER) return;
        awaited.add(contact);
        contact.group.awaited.add(contact);
    }

    public long nextDeadlineMs() {
        return awaited.isEmpty() ? Machine.NEVER : awaited.first().deadlineMs;
    }

    /// Ends the sessions of disconnected members whose deadline has passed. The groups' session timers then remove
    /// them.
    public void tick(long nowMs) {
        groups.events().tickBegins();
        while (nextDeadlineMs() <= nowMs) {
            Contact due = awaited.first();
            if (!isRemovable(due)) await(due, Machine.NEVER);
            else if (nowMs - due.deadlineMs > CHECK_INTERVAL_MS) await(due, nowMs + RECONNECT_MS);
            else if (!hasWitness(due, nowMs)) await(due, nowMs + CHECK_INTERVAL_MS);
            else remove(due, nowMs);
        }
    }

    /// Whether another member has been connected long enough to prove that the coordinator is reachable. After a proxy
    /// outage, exponential backoff may delay the other reconnects for as long as the outage lasted.
    private static boolean hasWitness(Contact due, long nowMs) {
        if (due.group.connected.isEmpty()) return false;
        Contact witness = due.group.connected.getFirst();
        long outageMs = witness.changedMs > due.changedMs ? witness.awayMs : 0;
        return nowMs - witness.changedMs >= Math.max(RECONNECT_MS, outageMs);
    }

    private void remove(Contact contact, long nowMs) {
        await(contact, Machine.NEVER);
        Group group = groups.get(contact.group.id);
        group.endSession(contact.memberId, nowMs);
        groups.events().disconnected(group.id(), contact.memberId);
        alarms.watch(group, nowMs);
        removedCount++;
        policy.removed(new Removal(group.id(), contact.memberId, contact.last,
                nowMs - contact.changedMs, nowMs - contact.last.nowMs()));
    }

    /// Describes when a member was last heard. The times are -1 if this coordinator does not know them.
    public DescribeClusterResponse.Member describe(Group group, String memberId, long nowMs) {
        var member = DescribeClusterResponse.Member.DEFAULT.withMemberId(memberId)
                .withIsAwaited(group.waitsFor(memberId));
        Contact contact = byGroup.get(group.id()) instanceof OfGroup it ? it.byMember.get(memberId) : null;
        return contact == null ? member : member.withSilentMs(nowMs - contact.last.nowMs())
                .withIntervalMs(contact.intervalMs == HeartbeatGaps.UNKNOWN ? -1 : contact.intervalMs)
                .withIsConnected(contact.isConnected);
    }

    /// How many sessions it has ended.
    public long removedCount() {
        return removedCount;
    }
}
