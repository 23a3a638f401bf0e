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

/// What a node keeps of what is fetched from it (KIP-227), as the one who fetches knows it: a request then
/// names only partitions that are asked differently, or no more, and an answer only those with news. One
/// request is under way at a time. No I/O here.
///
/// ```text
///   none ──all is named──► opened: id ──changes only──► next epoch ─► ...
///     ▲                                                      │
///     └────── refused, lost, closed, or a partition has another member ◄──┘
/// ```
///
/// The other end goes on with what it knows of a partition. A follower's partition that begins another
/// leader epoch must hear its high watermark again: it has another [Member] from then on, for which a new
/// session is opened.
///
/// @param <M> what is known of a partition
public final class FetchSession<M extends FetchSession.Member> {
    private final Map<Key, M> members = new LinkedHashMap<>();
    /// Known to the other end, to be asked no more of it.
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
        /// Where it is known what we ask; null before, and when it is asked no more.
        private FetchSession<?> session;
        /// The other end has not heard of it in this session.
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

        /// It is part of the request that is being made.
        ///
        /// @return whether something is asked differently than last time
        protected abstract boolean note(int bytesMax);

        /// What [#note] noted.
        protected abstract FetchRequest.Partition row();
    }

    /// @param topic its id, or its name where it has none
    private record Key(Object topic, int partition) {}

    /// Whether a request of this session named all it asks.
    public boolean isOpening() {
        return epoch == 0;
    }

    public int id() {
        return id;
    }

    public int epoch() {
        return epoch;
    }

    /// Who an answer is for.
    ///
    /// @return null if it is not part of the session
    public M member(FetchResponse.Topic topic, int partition) {
        if (!topic.topicId().isZero()) return members.get(new Key(topic.topicId(), partition));
        // An older node: it answers by name, though we may know the id.
        M named = members.get(new Key(topic.topic(), partition));
        if (named != null) return named;
        for (M each : members.values()) {
            if (each.partition() == partition && each.topic().equals(topic.topic())) return each;
        }
        return null;
    }

    /// Completes a request: from now on exactly `ready` is asked.
    ///
    /// @param bytes asked for of each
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
    /// @param changed new members, and those that may be asked differently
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

    /// @return whether the other end knows another member of this partition
    private boolean take(M one) {
        Member member = one;
        member.round = round;
        if (member.session == this) return false;
        if (member.session != null) member.session.leave(member);
        member.session = this;
        M known = members.put(member.key, one);
        M left = forgotten.remove(member.key);
        member.isNew = true; // another session may have asked it differently since it left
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

    /// The request was taken. Id 0 says that the other end keeps no session.
    ///
    /// After a divergence the next request begins a session: the high watermark beside it is passed over,
    /// as the log has to be cut first, and Apache's leaders tell it once.
    public void answered(FetchResponse answer) {
        for (FetchResponse.Topic topic : answer.responses()) {
            for (FetchResponse.Partition row : topic.partitions()) parted |= row.divergingEpoch().epoch() >= 0;
        }
        id = answer.sessionId();
        epoch = id == 0 ? 0 : epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    }

    /// The other end refused the request, because it dropped our session for another's sake, because it
    /// began again, or for another reason.
    ///
    /// @return whether a session ended by that, so that asking again at once is worth it
    public boolean refused(short error) {
        boolean isLost = !isOpening();
        if (error == Errors.FETCH_SESSION_ID_NOT_FOUND) end();
        else reset();
        return isLost;
    }

    /// Begins again: with the next request the other end drops what it still has under our id.
    public void reset() {
        epoch = 0;
        parted = false;
        forgotten.clear();
        for (Member each : members.values()) if (each.session == this) each.session = null;
        members.clear();
    }

    /// Nothing is known over there that could be named.
    public void end() {
        reset();
        id = 0;
    }
}
