package moldau.broker.carrier;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import moldau.wire.Uuid;
import moldau.wire.conversation.FetchSession;
import moldau.wire.conversation.Link;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;

/// The fetch session of one [PeerLine], which the carrier keeps in place of the other node. On the carrier's loop.
///
/// A partition that is new here is a new member of the real session too, so the node tells all about it again.
final class LineSession {
    /// A line has only one session, so all have the same id.
    private static final int ID = 1;

    /// The fetch that has no response yet; null if there is none.
    CarriedCall call;
    long askedMs;
    /// When it last got records.
    long servedNanos = Long.MIN_VALUE;
    /// The connection whose session has the partitions; null if none has.
    PooledConnection connection;

    private final Map<Key, Entry> ofPool;
    private final Map<Key, Entry> entries = new LinkedHashMap<>();
    /// Those that the connection has yet to hear of.
    private final Set<Entry> changed = new LinkedHashSet<>();
    /// The partitions that another line has named since this one's last fetch.
    private final Set<Key> takenOver = new HashSet<>();
    /// This line's part of the response that is being divided.
    private List<FetchResponse.Topic> news = new ArrayList<>();

    record Key(String topic, Uuid topicId, int partition) {}

    /// One partition, with what its line has last asked for.
    static final class Entry extends FetchSession.Member {
        final LineSession owner;
        private FetchRequest.Partition row;

        private Entry(LineSession owner, Key key) {
            super(key.topic(), key.topicId(), key.partition());
            this.owner = owner;
        }

        /// The line's own session has left out what is unchanged.
        @Override
        protected boolean note(int bytesMax) {
            return true;
        }

        @Override
        protected FetchRequest.Partition row() {
            return row;
        }
    }

    /// @param ofPool the partitions of all lines, of which no two may have the same
    LineSession(Map<Key, Entry> ofPool) {
        this.ofPool = ofPool;
    }

    FetchRequest request() {
        return (FetchRequest) call.request;
    }

    /// Takes the line's next fetch.
    ///
    /// @return false if the line counts on a partition that the session no longer has
    boolean begin(CarriedCall next, long nowMs) {
        assert call == null : "a line has two fetches";
        call = next;
        askedMs = nowMs;
        if (request().sessionEpoch() <= 0) clear();
        for (FetchRequest.ForgottenTopic topic : request().forgottenTopicsData()) {
            for (int index : topic.partitions()) remove(new Key(topic.topic(), topic.topicId(), index));
        }
        for (FetchRequest.Topic topic : request().topics()) {
            for (FetchRequest.Partition row : topic.partitions()) {
                put(new Key(topic.topic(), topic.topicId(), row.partition()), row);
            }
        }
        return takenOver.isEmpty();
    }

    private void put(Key key, FetchRequest.Partition row) {
        Entry entry = entries.get(key);
        if (entry == null) {
            if (ofPool.get(key) instanceof Entry other) {
                other.owner.remove(key);
                other.owner.takenOver.add(key);
            }
            takenOver.remove(key);
            entry = new Entry(this, key);
            entries.put(key, entry);
            ofPool.put(key, entry);
        }
        entry.row = row;
        changed.add(entry);
    }

    private void remove(Key key) {
        takenOver.remove(key);
        Entry entry = entries.remove(key);
        if (entry == null) return;
        ofPool.remove(key);
        changed.remove(entry);
        if (connection != null) connection.forget(entry);
    }

    void clear() {
        List.copyOf(entries.keySet()).forEach(this::remove);
        takenOver.clear();
    }

    /// Moves to `next` if it is elsewhere, and adds to `unknown` what that connection's session has to be told.
    void join(PooledConnection next, List<Entry> unknown) {
        if (connection != next) leaveConnection();
        unknown.addAll(connection == next ? changed : entries.values());
        changed.clear();
        connection = next;
    }

    void leaveConnection() {
        if (connection == null) return;
        entries.values().forEach(connection::forget);
        connection.forget(this);
        connection = null;
    }

    void addNews(FetchResponse.Topic topic, FetchResponse.Partition row, long nowNanos) {
        boolean isSame = !news.isEmpty() && news.getLast().topicId().equals(topic.topicId())
                && Objects.equals(news.getLast().topic(), topic.topic());
        if (!isSame) news.add(topic.withPartitions(new ArrayList<>()));
        news.getLast().partitions().add(row);
        if (row.records() != null && row.records().hasRemaining()) servedNanos = nowNanos;
    }

    /// Whether the fetch ends with this response, and does not go on in the next request. One without news ends after
    /// half of its time, so that it seldom cuts the wait of the others short.
    boolean endsNow(long nowMs) {
        return !news.isEmpty() || call.isRecalled || entries.isEmpty() || nowMs - askedMs >= request().maxWaitMs() / 2;
    }

    /// As [CarriedCall#answer], with this line's part of `whole`.
    void answer(FetchResponse whole, int version, Link from) {
        FetchResponse part = whole.withSessionId(request().sessionEpoch() < 0 ? 0 : ID).withResponses(news);
        news = new ArrayList<>();
        end().answer(part, version, from);
    }

    CarriedCall end() {
        CarriedCall ended = call;
        call = null;
        return ended;
    }
}
