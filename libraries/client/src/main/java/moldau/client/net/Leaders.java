package moldau.client.net;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import moldau.base.Endpoint;
import moldau.client.TopicPartition;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.Response;

/// Who leads what: a client's picture of the topics it works with. It is wrong at times; answers
/// say so, and then it is drawn anew. Callable from any thread: each picture is immutable.
public final class Leaders {
    /// What leads a partition that nobody leads.
    public static final int NOBODY = -1;

    private final Links links;
    private final boolean create;
    private final BrokerTurns turns = new BrokerTurns();
    private volatile Picture picture = Picture.EMPTY;
    /// How often somebody knew less than we did.
    private volatile int behind;
    /// When somebody last told of the cluster, or nobody did for the first time since.
    private long heardMs;
    private boolean isUnheard;
    private volatile List<MetadataResponse.Broker> brokers = List.of();
    private volatile Consumer<String> clusterListener = _ -> { };
    private volatile double drawnMs = Double.NaN;
    private volatile String clusterId;
    /// The last response to the question of a [#role], which many requests share. On the loop.
    private Response lastOfRole;

    /// @param error why there is nothing to know of it; [Errors#NONE] if there is
    /// @param leaders by partition; [#NOBODY] where there is none
    /// @param epochs of the leaders, by partition
    /// @param replicas the brokers that hold each partition
    public record Topic(String name, Uuid id, short error, int[] leaders, int[] epochs, List<List<Integer>> replicas) {
        /// One of whose replicas nothing is known.
        public Topic(String name, Uuid id, short error, int[] leaders, int[] epochs) {
            this(name, id, error, leaders, epochs, Collections.nCopies(leaders.length, List.of()));
        }

        public int partitions() {
            return leaders.length;
        }

        /// Of a partition that may not exist.
        public int leader(int partition) {
            return partition >= 0 && partition < leaders.length ? leaders[partition] : NOBODY;
        }
    }

    /// @param create whether asking for a topic may create it, if the broker does that
    public Leaders(Links links, boolean create) {
        this.links = links;
        this.create = create;
    }

    /// What was last heard of a topic; null if nothing.
    public Topic topic(String name) {
        return picture.topics().get(name);
    }

    /// Returns the same object for as long as no leader, topic or broker has changed.
    public Object version() {
        return picture;
    }

    /// The topic with an id; null if it is not one of ours.
    public String nameOf(Uuid id) {
        return picture.names().get(id);
    }

    /// For how long nobody has told of the cluster; NaN if nobody ever has.
    public double ageMs() {
        return links.nowMs() - drawnMs;
    }

    /// @param listener hears the cluster's id with each answer, on the loop, before the answer is in the picture
    public void onCluster(Consumer<String> listener) {
        clusterListener = listener;
    }

    /// Null until a broker has named it.
    public String clusterId() {
        return clusterId;
    }

    /// Null if the broker names none, or is not known.
    public String rack(int broker) {
        for (var each : brokers) if (each.nodeId() == broker) return each.rack();
        return null;
    }

    /// Where a broker listens; null if it is not known.
    public Endpoint endpoint(int broker) {
        return picture.brokers().get(broker);
    }

    /// Who leads a partition; [#NOBODY] if that is not known.
    public int leader(TopicPartition partition) {
        Topic topic = topic(partition.topic());
        return topic == null ? NOBODY : topic.leader(partition.partition());
    }

    /// Whether the partition's leader listens at that address.
    public boolean isLedAt(TopicPartition partition, Endpoint at) {
        return at.equals(endpoint(leader(partition)));
    }

    /// The role of a broker that is asked about partitions. While it is overdue, all topics are refreshed, so that
    /// nothing more is sent to a broker that has been replaced.
    ///
    /// @param hasMoved is asked on the loop, when the response is in the picture
    public BrokerRole role(Endpoint at, Predicate<MetadataResponse> hasMoved) {
        return new BrokerRole(at, () -> BrokerRole.metadataOf(picture.topics().keySet()), response -> {
            if (response != lastOfRole) draw(response);
            lastOfRole = response;
            return hasMoved.test((MetadataResponse) response);
        }, true);
    }

    /// The role of the leader of partitions. It has moved when one of them has.
    public BrokerRole leaderRole(int broker, List<TopicPartition> partitions) {
        Endpoint at = endpoint(broker);
        return role(at, _ -> partitions.stream().anyMatch(each -> !isLedAt(each, at)));
    }

    /// Where to ask when any broker will do: those that are known, then the bootstrap servers, unless
    /// `metadata.recovery.strategy` is none.
    public List<Endpoint> endpoints() {
        var all = new ArrayList<>(picture.brokers().values());
        Collections.rotate(all, -turns.next(links.nowMs()));
        if (all.isEmpty() || links.patience().beginsAnew()) {
            for (Endpoint each : links.bootstrap()) if (!all.contains(each)) all.add(each);
        }
        if (!all.isEmpty()) Collections.rotate(all, -(behind % all.size()));
        return all;
    }

    /// A broker has refused to act as a leader, and has named no other. It may be cut off from its cluster and know
    /// no better, so the next question goes elsewhere first.
    public synchronized void refusedBy(int broker) {
        List<Endpoint> all = endpoints();
        if (!all.isEmpty() && all.getFirst().equals(endpoint(broker))) behind++;
    }

    /// Asks about topics, any broker that can be reached. What is heard of others stays.
    ///
    /// @return when the picture is new; exceptionally with [Unreachable]
    public CompletableFuture<Void> refresh(List<String> names) {
        return refresh(names, create);
    }

    /// As above, without having topics made that are not there (any more).
    public CompletableFuture<Void> look(List<String> names) {
        return refresh(names, false);
    }

    /// As [#refresh], of topics that are known by their ids only.
    public CompletableFuture<Void> learn(List<Uuid> ids) {
        var topics = new ArrayList<MetadataRequest.Topic>();
        for (Uuid id : ids) topics.add(new MetadataRequest.Topic(id, null));
        return ask(topics, false);
    }

    private CompletableFuture<Void> refresh(List<String> names, boolean create) {
        var topics = new ArrayList<MetadataRequest.Topic>();
        for (String name : names) topics.add(MetadataRequest.Topic.DEFAULT.withName(name));
        return ask(topics, create);
    }

    private CompletableFuture<Void> ask(List<MetadataRequest.Topic> topics, boolean create) {
        var request = MetadataRequest.DEFAULT
                .withTopics(topics).withAllowAutoTopicCreation(create);
        return links.askSomebody(request, endpoints()).whenComplete((_, failure) -> {
            if (failure != null) unheard();
        }).thenAccept(this::draw);
    }

    /// Forgets a topic that is not used any more.
    public synchronized void forget(String name) {
        picture = picture.without(name);
    }

    /// Nobody answered. Brokers of whom nothing was heard for long are given up: they may have moved.
    private synchronized void unheard() {
        if (!isUnheard) heardMs = links.nowMs();
        isUnheard = true;
        boolean isLong = links.nowMs() - heardMs >= links.patience().beginsAnewMs();
        if (isLong && links.patience().beginsAnew()) picture = picture.withoutBrokers();
    }

    /// Somebody has seen a leader of that epoch: whoever led before is not asked any more. Nothing happens if
    /// nothing is known of the topic.
    public synchronized void seen(TopicPartition partition, int epoch) {
        picture = picture.after(partition, epoch);
    }

    private synchronized void draw(Response response) {
        var answer = (MetadataResponse) response;
        isUnheard = false;
        if (answer.errorCode() == Errors.REBOOTSTRAP_REQUIRED) {
            picture = picture.withoutBrokers();
            return;
        }
        clusterId = answer.clusterId();
        clusterListener.accept(answer.clusterId());
        // Another is asked next: this one may be cut off from those who know.
        if (picture.isNewerThan(answer)) behind++;
        picture = picture.after(answer);
        brokers = answer.brokers();
        links.entrances().learn(answer);
        links.requestLog().described(answer);
        drawnMs = links.nowMs();
    }
}
