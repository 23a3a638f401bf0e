package moldau.wire.conversation;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;

/// The fetching side of an incremental fetch session (KIP-227). A request lists only the partitions that were added,
/// changed or removed, and a response only those with changes. One request is in flight at a time. This class does no
/// I/O.
///
/// ```text
///   none ──all is named──► opened: id ──changes only──► next epoch ─► ...
///     ▲                                                      │
///     └────── refused, lost, closed, or a partition has another member ◄──┘
/// ```
///
/// The broker does not repeat what it has sent within a session, but a follower needs the high watermark again in each
/// leader epoch. So the partition then gets a new [Member], which opens a new session.
///
/// @param <M> what is known of a partition
public final class FetchSession<M extends FetchSession.Member> {
    private final Map<Key, M> members = new LinkedHashMap<>();
    /// The partitions that the next request removes from the broker's session.
    private final Map<Key, M> forgotten = new LinkedHashMap<>();
    private int id;
    private int epoch;
    private int round;
    private boolean parted;

    /// One partition that is fetched, by one session at a time.
    public abstract static class Member {
        private final String topic;
        private final Uuid topicId;
        private final Key key;
        /// The session that contains this partition, or null if none does.
        private FetchSession<?> session;
        /// Whether the partition has not been sent in this session yet.
        private boolean isNew;
        private int round;

        /// @param topicId zero if the topic has none
        protected Member(String topic, Uuid topicId, int partition) {
            this.topic = topic;
            this.topicId = topicId;
            this.key = new Key(topicId.isZero() ? topic : topicId, partition);
        }

        public final String topic() {
            return topic;
        }

        public final Uuid topicId() {
            return topicId;
        }

        public final int partition() {
            return key.partition;
        }

        /// Records the partition's fetch parameters for the request that is being built.
        ///
        /// @return whether they differ from those of the last request
        protected abstract boolean note(int bytesMax);

        /// Returns the request's entry with the parameters that [#note] has recorded.
        protected abstract FetchRequest.Partition row();
    }

    /// @param topic its id, or its name where it has none
    private record Key(Object topic, int partition) {}

    /// Whether the request is a full fetch, which lists all partitions and opens a session.
    public boolean isOpening() {
        return epoch == 0;
    }

    public int id() {
        return id;
    }

    public int epoch() {
        return epoch;
    }

    /// Finds the member that a partition of a response belongs to.
    ///
    /// @return null if the partition is not in the session
    public M member(FetchResponse.Topic topic, int partition) {
        if (!topic.topicId().isZero()) return members.get(new Key(topic.topicId(), partition));
        // An older broker responds with the topic's name, even if the member is stored under the topic id.
        M named = members.get(new Key(topic.topic(), partition));
        if (named != null) return named;
        for (M each : members.values()) {
            if (each.partition() == partition && each.topic().equals(topic.topic())) return each;
        }
        return null;
    }

    /// Fills in a request, after which the session consists of exactly the partitions in `ready`.
    ///
    /// @param bytes the fetch size for each partition
    public FetchRequest request(FetchRequest request, List<M> ready, int bytes) {
        round++;
        if (parted) reset();
        boolean anew = isOpening();
        for (M each : ready) anew |= take(each);
        if (members.size() > ready.size()) dropOthers();
        return complete(request, ready, anew, bytes);
    }

    /// As [#request], but the session keeps its other members as they are, and does not look at them.
    ///
    /// @param changed new members, and those whose fetch parameters may have changed
    public FetchRequest requestChanges(FetchRequest request, List<M> changed, int bytes) {
        round++;
        boolean anew = isOpening() || parted;
        parted = false;
        for (M each : changed) anew |= take(each);
        if (!anew) return complete(request, changed, false, bytes);
        // Those that were just served come last, because a node that keeps no session serves in the request's order.
        for (M each : changed) {
            Member member = each;
            members.remove(member.key);
            members.put(member.key, each);
        }
        return complete(request, members(), true, bytes);
    }

    /// The next request removes the member from the session.
    public void remove(Member member) {
        if (member.session != this) return;
        leave(member);
        member.session = null;
    }

    public boolean has(Member member) {
        return member.session == this;
    }

    /// Returns a copy.
    public List<M> members() {
        return List.copyOf(members.values());
    }

    public boolean isEmpty() {
        return members.isEmpty();
    }

    private FetchRequest complete(FetchRequest request, List<M> ready, boolean anew, int bytes) {
        if (anew) {
            epoch = 0;
            forgotten.clear();
        }
        var rows = new LinkedHashMap<Object, FetchRequest.Topic>();
        for (M each : ready) {
            Member member = each;
            if (!each.note(bytes) && !anew && !member.isNew) continue;
            member.isNew = false;
            rows.computeIfAbsent(member.key.topic, _ ->
                    new FetchRequest.Topic(member.topic, member.topicId, new ArrayList<>(2)))
                .partitions().add(each.row());
        }
        return request.withSessionId(id).withSessionEpoch(epoch)
                .withTopics(List.copyOf(rows.values())).withForgottenTopicsData(takeForgotten());
    }

    /// Adds a member to the session.
    ///
    /// @return whether it replaces another member for the same partition, which requires a new session
    private boolean take(M one) {
        Member member = one;
        member.round = round;
        if (member.session == this) return false;
        if (member.session != null) member.session.leave(member);
        member.session = this;
        M known = members.put(member.key, one);
        M left = forgotten.remove(member.key);
        member.isNew = true; // Another session may have changed its parameters since it left.
        return known != null || left != null && left != one;
    }

    private void leave(Member one) {
        M mine = members.get(one.key);
        if (mine != one) return;
        members.remove(one.key);
        forgotten.put(one.key, mine);
    }

    private void dropOthers() {
        for (Iterator<M> i = members.values().iterator(); i.hasNext(); ) {
            M each = i.next();
            Member member = each;
            if (member.round == round && member.session == this) continue;
            i.remove();
            if (member.session == this) member.session = null;
            forgotten.put(member.key, each);
        }
    }

    private List<FetchRequest.ForgottenTopic> takeForgotten() {
        if (forgotten.isEmpty()) return List.of();
        var rows = new LinkedHashMap<Object, FetchRequest.ForgottenTopic>();
        for (Member each : forgotten.values()) {
            rows.computeIfAbsent(each.key.topic, _ ->
                    new FetchRequest.ForgottenTopic(each.topic, each.topicId, new ArrayList<>(1)))
                .partitions().add(each.partition());
        }
        forgotten.clear();
        return List.copyOf(rows.values());
    }

    /// Advances the session after a successful response. Session id 0 means that the broker keeps no session.
    ///
    /// After a diverging epoch, the next request opens a new session. The follower ignores that response's high
    /// watermark, because it must truncate first, and Apache's leaders do not repeat it within a session.
    public void answered(FetchResponse answer) {
        for (FetchResponse.Topic topic : answer.responses()) {
            for (FetchResponse.Partition row : topic.partitions()) parted |= row.divergingEpoch().epoch() >= 0;
        }
        id = answer.sessionId();
        epoch = id == 0 ? 0 : epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    }

    /// Resets the session after a top-level error, for example because the broker has evicted the session or restarted.
    ///
    /// @return whether an established session was lost, in which case an immediate retry is worthwhile
    public boolean refused(short error) {
        boolean isLost = !isOpening();
        if (error == Errors.FETCH_SESSION_ID_NOT_FOUND) end();
        else reset();
        return isLost;
    }

    /// Makes the next request a full fetch. It carries the old session id, so that the broker drops the old session.
    public void reset() {
        epoch = 0;
        parted = false;
        forgotten.clear();
        for (Member each : members.values()) if (each.session == this) each.session = null;
        members.clear();
    }

    /// Resets the session and forgets its id, because the broker no longer has it.
    public void end() {
        reset();
        id = 0;
    }
}
