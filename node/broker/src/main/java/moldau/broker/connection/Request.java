package moldau.broker.connection;

import java.nio.ByteBuffer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.state.cluster.ClusterImage;
import moldau.wire.WireReader;
import moldau.wire.message.Api;

/// One request: what its header said, where it came from, and its body.
///
/// The body lies in the frame, which is borrowed until the handler returns. A handler that needs it
/// longer decodes it first, or copies it.
public final class Request implements Requester {
    private final ClientConnection client;
    private final Loop loop;
    private final Api api;
    private final short version;
    private final int correlationId;
    private final String clientId;
    private ByteBuffer body;
    private final long arrivedNanos;
    /// On whose behalf a broker asks; null: on that of who connected.
    private final Asker passedOn;
    private Readable readable;
    private Predicate<String> creatable = _ -> true;
    private BiPredicate<ClusterImage, String> matchable = (_, _) -> true;
    private boolean byFollower;
    private Bill bill;
    private String nodePass;
    private boolean asksAsNode;
    private long sessionEndNanos = Long.MAX_VALUE;

    Request(
            ClientConnection client, Api api, short version, int correlationId, String clientId,
            ByteBuffer body, long arrivedNanos) {
        this(client, api, version, correlationId, clientId, body, arrivedNanos, null);
    }

    private Request(
            ClientConnection client, Api api, short version, int correlationId, String clientId,
            ByteBuffer body, long arrivedNanos, Asker passedOn) {
        this.client = client;
        this.loop = client.loop();
        this.api = api;
        this.version = version;
        this.correlationId = correlationId;
        this.clientId = clientId;
        this.body = body;
        this.arrivedNanos = arrivedNanos;
        this.passedOn = passedOn;
    }

    /// As this one, with another body: what is left of it when a part was answered elsewhere.
    public Request with(ByteBuffer body) {
        var rest = new Request(client, api, version, correlationId, clientId, body, arrivedNanos, passedOn);
        rest.bill = bill;
        rest.asksAsNode = asksAsNode;
        rest.sessionEndNanos = sessionEndNanos;
        return rest;
    }

    /// The body of a postponed request has moved to these bytes.
    void body(ByteBuffer moved) {
        body = moved;
    }

    void nodePass(String pass) {
        nodePass = pass;
    }

    /// The node pass in the header of an ApiVersions request, not yet verified; usually null.
    public String nodePass() {
        return nodePass;
    }

    /// Whether the client has presented a valid pass for a node's own work.
    public boolean isOfNode() {
        return passedOn == null && client.isOfNode();
    }

    /// Whether a broker has forwarded this request in an Envelope.
    public boolean isEnclosed() {
        return passedOn != null;
    }

    /// This broker will ask the controller in its own name. Called before the request is handled.
    public void askAsNode() {
        asksAsNode = true;
    }

    void sessionEnds(long atNanos) {
        sessionEndNanos = atNanos;
    }

    /// Returns the deadline, or the end of the SASL session if that is earlier. A fetch that waited longer would
    /// deliver records to a client whose token has expired.
    public long withinSession(long deadlineNanos) {
        return Math.min(deadlineNanos, sessionEndNanos);
    }

    void bill(Bill bill) {
        this.bill = bill;
    }

    /// @return null if no quota concerns it
    public Bill bill() {
        return bill;
    }

    /// As [Bill#readBytesMax], with or without a quota.
    public int readBytesMax() {
        return bill == null ? Integer.MAX_VALUE : bill.readBytesMax();
    }

    /// It is by somebody who may not read every topic. Said before it is handled.
    public void readingOnly(Readable readable) {
        this.readable = readable;
    }

    /// Which topics a consumer may read, asked anew whenever it is about to: a session outlives rights.
    @FunctionalInterface
    public interface Readable {
        boolean mayRead(ClusterImage image, String topic);
    }

    /// @return null if all
    public Readable readable() {
        return readable;
    }

    /// It is by somebody in whose name only these topics may be made. Said before it is handled.
    public void creatingOnly(Predicate<String> creatable) {
        this.creatable = creatable;
    }

    public Predicate<String> creatable() {
        return creatable;
    }

    /// The regular expressions of its group may match only these topics. Called before the request is handled.
    public void matchingOnly(BiPredicate<ClusterImage, String> matchable) {
        this.matchable = matchable;
    }

    public BiPredicate<ClusterImage, String> matchable() {
        return matchable;
    }

    /// The request that lies in `data`, header and all, as if it had come by this one's connection
    /// (KIP-590).
    ///
    /// @param data borrowed as long as [#body]
    /// @param principal whose it is
    /// @param host from where
    /// @throws moldau.base.fault.Malformed if it is none that may come by this listener
    public Request enclosed(ByteBuffer data, Principal principal, String host) {
        Request inner = RequestHeaders.read(client, data, arrivedNanos);
        return new Request(client, inner.api, inner.version, inner.correlationId, inner.clientId,
                inner.body, arrivedNanos, new Asker(principal, host, inner.clientId, false));
    }

    /// Whose it is: who sent it, or on whose behalf a broker did.
    public Principal principal() {
        return passedOn != null ? passedOn.principal() : client.principal();
    }

    /// The address that [#principal] asks from, as sockets write it.
    public String host() {
        return passedOn != null ? passedOn.host() : client.host();
    }

    /// Who asks, for the controller.
    public Asker asker() {
        if (asksAsNode) return Asker.SELF;
        return passedOn != null ? passedOn : new Asker(principal(), host(), clientId, listener().controller());
    }

    public Api api() {
        return api;
    }

    public short version() {
        return version;
    }

    public int correlationId() {
        return correlationId;
    }

    /// What the client calls itself; empty if it sent null.
    public String clientId() {
        return clientId;
    }

    /// From the first byte after the header to the end of the frame.
    public ByteBuffer body() {
        return body;
    }

    /// A reader of the body. What brokers tell a controller grows with the cluster, so only clients are limited.
    public WireReader reader() {
        var reader = new WireReader(body).forStoring();
        return listener().controller() ? reader : reader.elementsMax(client.first().limits().elementsMax());
    }

    public long arrivedNanos() {
        return arrivedNanos;
    }

    /// A replica asks, and no client: counted apart. Said before it is answered.
    public void byFollower(boolean is) {
        byFollower = is;
        if (is) client.servesCluster();
    }

    public boolean byFollower() {
        return byFollower;
    }

    /// Whether replication or the controller depends on its response, which memory then never holds back.
    boolean isOfCluster() {
        return byFollower || listener().controller();
    }

    /// Postpones a consumer's fetch while readers have no memory for a response about so many partitions.
    ///
    /// @return whether the request will be handled again later, in which case the handler must do nothing now
    public boolean waitsToFetch(int partitions) {
        if (isOfCluster() || !client.isReading() || !client.memory().lacksRoomToFetch(partitions)) return false;
        client.memory().whenReaderRoom(client.postpone());
        return true;
    }

    /// The loop that read the request, where the answer must be given. The connection stays there until then.
    @Override
    public Loop loop() {
        return loop;
    }

    /// A bug closes the connection. Nobody knows how far the request has come, and a client that loses its connection
    /// does not assume anything either: it asks again.
    @Override
    public void failed(Throwable bug) {
        client.first().report(toString(), bug);
        client.closeFromAnyLoop(loop);
    }

    @Override
    public String toString() {
        return api.apiName() + " v" + version;
    }

    public Endpoint peer() {
        return client.peer();
    }

    /// The listener the client came in by.
    public BoundListener listener() {
        return client.listener();
    }

    public ConnectionWatcher watcher() {
        return client.first().watcher();
    }

    /// What lives as long as the connection.
    public ClientConnection client() {
        return client;
    }
}
