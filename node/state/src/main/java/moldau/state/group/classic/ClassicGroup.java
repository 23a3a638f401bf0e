package moldau.state.group.classic;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.base.NotReplayed;
import moldau.base.Replayed;
import moldau.state.Machine;
import moldau.state.group.common.Group;
import moldau.state.group.common.GroupLimits;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.GroupState;
import moldau.state.group.common.GroupType;
import moldau.state.group.common.Records;
import moldau.wire.record.GroupMetadataValue;

/// A group of the classic protocol: its members, where it is in a rebalance, its deadlines.
///
/// Only `apply` changes what the log knows. The other methods change what a rebalance is made of,
/// which is never logged until its end.
@NotReplayed(value = "A rebalance is stored when it ends. A new leader begins it again.",
        when = "isRebalancing")
public final class ClassicGroup implements Group {
    private final String id;

    private String protocolType = "";
    private int generation;
    private String protocol;
    private String leader;
    private long stateSinceWallMs = -1;
    private boolean logged;
    private boolean isJustDowngraded;

    private GroupState state = GroupState.EMPTY;
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final Map<String, String> memberByInstance = new HashMap<>();
    @NotReplayed("Only the chosen protocol is stored.")
    private final Map<String, Integer> supporters = new HashMap<>();
    private Set<String> subscribedTopics;

    @NotReplayed("A member whose id is not known asks for another.")
    private final Map<String, Long> pending = new TreeMap<>();
    @NotReplayed("A new leader waits only for heartbeats.")
    private final Set<String> awaitedSyncs = new TreeSet<>();
    private int joiningCount;

    /// How far the rebalance is in time.
    final RebalanceClock clock = new RebalanceClock();

    public ClassicGroup(String id) {
        this.id = id;
    }

    @Override
    public String id() {
        return id;
    }

    /// A simple group has no record to end, but as in Kafka it gets its tombstone.
    @Override
    public List<GroupRecord> tombstones() {
        return List.of(Records.classic(id, null));
    }

    @Override
    public GroupType type() {
        return GroupType.CLASSIC;
    }

    @Override
    public boolean isEmpty() {
        return state == GroupState.EMPTY;
    }

    @Override
    public String stateText() {
        return state.text;
    }

    @Override
    public String protocolType() {
        return protocolType;
    }

    GroupState state() {
        return state;
    }

    public boolean is(GroupState state) {
        return this.state == state;
    }

    public int generation() {
        return generation;
    }

    /// The chosen protocol; null unless the group has a generation with members.
    public String protocol() {
        return protocol;
    }

    String leader() {
        return leader;
    }

    boolean isLeader(String memberId) {
        return memberId.equals(leader);
    }

    /// When it came into the state that is logged, -1 if unknown.
    public long stateSinceWallMs() {
        return stateSinceWallMs;
    }

    /// Whether the log holds the group's key: if not, it is known by its offsets only.
    public boolean isLogged() {
        return logged;
    }

    /// Whether the last record of the group is the one that made it from a consumer group.
    public boolean isJustDowngraded() {
        return isJustDowngraded;
    }

    public void justDowngraded(boolean is) {
        isJustDowngraded = is;
    }

    public Collection<Member> members() {
        return members.values();
    }

    public int memberCount() {
        return members.size();
    }

    public Member member(String memberId) {
        return members.get(memberId);
    }

    /// The id of the static member of that instance, or null.
    String memberOf(String instanceId) {
        return memberByInstance.get(instanceId);
    }

    int joiningCount() {
        return joiningCount;
    }

    /// Members that were given an id and have yet to come back with it, with when they are given up.
    Map<String, Long> pending() {
        return pending;
    }

    /// Members whose SyncGroup of this generation is yet to come.
    Set<String> awaitedSyncs() {
        return awaitedSyncs;
    }

    /// Folds the group's record, or its tombstone (null), into the state.
    ///
    /// Members that are known keep what is not in the record: sessions, protocols not chosen.
    public void apply(GroupMetadataValue value) {
        logged = value != null;
        GroupMetadataValue next = value == null ? GroupMetadataValue.DEFAULT : value;
        protocolType = next.protocolType();
        generation = next.generation();
        protocol = next.protocol();
        leader = next.leader();
        stateSinceWallMs = next.currentStateTimestamp();
        var known = new HashMap<>(members);
        clearMembers();
        for (GroupMetadataValue.Member each : next.members()) {
            Member stored = MemberRecords.member(each, protocol);
            Member member = known.remove(each.memberId());
            if (member == null) member = stored;
            else member.adopt(stored);
            member.assign(each.assignment());
            put(member);
        }
        for (Member gone : known.values()) {
            assert !gone.isJoining() && !gone.isSyncing() : "nobody answers " + gone.id;
        }
        awaitedSyncs.retainAll(members.keySet());
        state = members.isEmpty() ? GroupState.EMPTY : GroupState.STABLE;
        clock.settle(awaitedSyncs.isEmpty());
        subscribedTopics = Subscriptions.topics(this);
    }

    /// The group as a record, each member with an assignment.
    GroupMetadataValue record(Map<String, byte[]> assignments) {
        var list = new ArrayList<GroupMetadataValue.Member>(members.size());
        for (Member each : members.values()) {
            byte[] assignment = assignments.getOrDefault(each.id, Member.NOTHING);
            list.add(MemberRecords.record(each, protocol, assignment));
        }
        return GroupMetadataValue.DEFAULT
                .withProtocolType(protocolType)
                .withGeneration(generation)
                .withProtocol(protocol)
                .withLeader(leader)
                .withCurrentStateTimestamp(stateSinceWallMs)
                .withMembers(list);
    }

    /// The record of the next generation, in which nobody is left.
    GroupMetadataValue emptied(long wallMs) {
        return GroupMetadataValue.DEFAULT
                .withProtocolType(protocolType)
                .withGeneration(generation + 1)
                .withProtocol(null)
                .withLeader(null)
                .withCurrentStateTimestamp(wallMs);
    }

    void add(Member member) {
        assert !members.containsKey(member.id) : member.id;
        if (leader == null) leader = member.id;
        put(member);
        pending.remove(member.id);
    }

    /// Takes a member out; its parked answers must have been taken.
    void remove(Member member) {
        assert !member.isJoining() && !member.isSyncing() : member.id;
        members.remove(member.id);
        awaitedSyncs.remove(member.id);
        count(member.protocols(), -1);
        if (member.isStatic()) memberByInstance.remove(member.instanceId, member.id);
        if (member.id.equals(leader)) {
            leader = members.isEmpty() ? null : members.values().iterator().next().id;
        }
    }

    /// A new life of a static member takes the old one's place.
    void replace(Member old, Member successor) {
        boolean led = isLeader(old.id);
        remove(old);
        put(successor);
        if (led) leader = successor.id;
    }

    void update(Member member, Member.Origin origin, List<Member.Protocol> protocols) {
        count(member.protocols(), -1);
        member.update(origin, protocols);
        count(protocols, 1);
    }

    void joining(int delta) {
        joiningCount += delta;
        assert joiningCount >= 0 && joiningCount <= members.size() : joiningCount;
    }

    /// All members, and those promised, wait for the next generation.
    boolean allJoined() {
        return joiningCount == members.size() && pending.isEmpty();
    }

    /// Whether a member with these protocols could live with the others.
    boolean supports(String type, List<Member.Protocol> protocols) {
        if (state == GroupState.EMPTY) return !type.isEmpty() && !protocols.isEmpty();
        if (!type.equals(protocolType)) return false;
        for (Member.Protocol each : protocols) {
            if (supporters.getOrDefault(each.name(), 0) == members.size()) return true;
        }
        return false;
    }

    /// The protocol with most votes of those everyone supports; the first voted for wins a draw.
    String elect() {
        var candidates = new ArrayList<String>();
        for (Map.Entry<String, Integer> each : supporters.entrySet()) {
            if (each.getValue() == members.size()) candidates.add(each.getKey());
        }
        var votes = new LinkedHashMap<String, Integer>();
        for (Member each : members.values()) votes.merge(each.vote(candidates), 1, Integer::sum);
        String best = null;
        for (Map.Entry<String, Integer> each : votes.entrySet()) {
            if (best == null || each.getValue() > votes.get(best)) best = each.getKey();
        }
        return best;
    }

    /// The leader stays if it rejoined, else the first who did leads.
    ///
    /// @return false if nobody rejoined
    boolean electLeader() {
        Member current = leader == null ? null : members.get(leader);
        if (current != null && current.isJoining()) return true;
        for (Member each : members.values()) {
            if (each.isJoining()) {
                leader = each.id;
                return true;
            }
        }
        return false;
    }

    void prepare() {
        awaitedSyncs.clear();
        state = GroupState.PREPARING;
    }

    /// Begins the next generation with the members that are here.
    void complete(long wallMs) {
        assert !members.isEmpty() : id;
        generation++;
        protocol = elect();
        state = GroupState.COMPLETING;
        stateSinceWallMs = wallMs;
        subscribedTopics = Subscriptions.topics(this);
        awaitedSyncs.clear();
        awaitedSyncs.addAll(members.keySet());
    }

    /// Of the first member's protocol type from here on.
    public void protocolType(String type) {
        protocolType = type;
    }

    int rebalanceTimeoutMs() {
        int longest = 0;
        for (Member each : members.values()) {
            longest = Math.max(longest, each.origin().rebalanceTimeoutMs());
        }
        return longest;
    }

    /// Whether the protocol is the consumer's, so that subscriptions can be read.
    public boolean isConsumer() {
        return protocolType.equals(Subscriptions.PROTOCOL_TYPE);
    }

    /// Whether a member reads the topic; for a consumer group whose subscriptions cannot be read: yes.
    public boolean isSubscribed(String topic) {
        if (!isConsumer()) return false;
        return subscribedTopics == null || subscribedTopics.contains(topic);
    }

    /// Whether it is known which topics the members read.
    public boolean knowsSubscriptions() {
        return subscribedTopics != null;
    }

    @Override
    public Set<String> memberIds() {
        return Collections.unmodifiableSet(members.keySet());
    }

    @Override
    public boolean waitsFor(String memberId) {
        return is(GroupState.PREPARING) ? !members.get(memberId).isJoining()
                : is(GroupState.COMPLETING) && isLeader(memberId);
    }

    @Override
    public boolean hasMember(String memberId) {
        return members.containsKey(memberId);
    }

    /// Other users of this protocol, such as Kafka Connect, act as leaders for as long as they believe their session to
    /// last. A member that waits for a response owes no heartbeat.
    @Override
    public boolean mayEndSessionEarly(String memberId) {
        Member member = members.get(memberId);
        return member != null && Subscriptions.PROTOCOL_TYPE.equals(protocolType)
                && !member.isStatic() && !member.isJoining() && !member.isSyncing()
                && member.origin().sessionTimeoutMs() <= GroupLimits.USUAL_SESSION_TIMEOUT_MS;
    }

    @Override
    public void endSession(String memberId, long nowMs) {
        members.get(memberId).endSession(nowMs);
    }

    /// When the group needs a tick; `Machine.NEVER` if it does not.
    @Override
    public long nextDeadlineMs() {
        long next = clock.nextDeadlineMs();
        for (Member each : members.values()) next = Math.min(next, each.sessionDeadlineMs());
        for (long each : pending.values()) next = Math.min(next, each);
        assert next > 0 || next == Machine.NEVER : next;
        return next;
    }

    boolean isRebalancing() {
        return state == GroupState.PREPARING || state == GroupState.COMPLETING;
    }

    /// What each member has sent for the chosen protocol, in the order of the members.
    @Replayed
    List<Member.Protocol> subscriptions() {
        return members.values().stream().flatMap(each -> each.protocols().stream())
                .filter(each -> each.name().equals(protocol)).toList();
    }

    public void checkInvariants() {
        int joining = 0;
        for (Member each : members.values()) {
            if (each.isJoining()) joining++;
            if (each.isStatic() && !each.id.equals(memberOf(each.instanceId))) {
                throw new AssertionError(each.id + " is not the member of " + each.instanceId);
            }
            if (each.isSyncing() && state != GroupState.COMPLETING) {
                throw new AssertionError(each.id + " waits for an assignment in " + state);
            }
        }
        if (joining != joiningCount) throw new AssertionError(joining + " != " + joiningCount);
        if (joining > 0 && state != GroupState.PREPARING) throw new AssertionError("joins in " + state);
        boolean hasMembers = !members.isEmpty();
        if (state == GroupState.EMPTY && hasMembers) throw new AssertionError("empty with members");
        if ((state == GroupState.STABLE || state == GroupState.COMPLETING)
                && (leader == null || !members.containsKey(leader) || protocol == null)) {
            throw new AssertionError(state + " without leader or protocol");
        }
    }

    private void put(Member member) {
        members.put(member.id, member);
        count(member.protocols(), 1);
        if (member.isStatic()) memberByInstance.put(member.instanceId, member.id);
    }

    private void clearMembers() {
        members.clear();
        memberByInstance.clear();
        supporters.clear();
        joiningCount = 0;
    }

    private void count(List<Member.Protocol> protocols, int delta) {
        for (Member.Protocol each : protocols) {
            int count = supporters.merge(each.name(), delta, Integer::sum);
            if (count == 0) supporters.remove(each.name());
        }
    }
}
