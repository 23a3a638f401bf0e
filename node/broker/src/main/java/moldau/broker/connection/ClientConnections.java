package moldau.broker.connection;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import moldau.base.Clock;
import moldau.base.Containment;
import moldau.base.Endpoint;
import moldau.base.Guard;
import moldau.base.Loop;
import moldau.base.Network.Connection;

/// All connections of one loop: what they share, and the broom that closes the silent ones. Connections move between
/// the loops of a broker as their [Affinity] says, unless that would overload a loop.
public final class ClientConnections {
    private static final long SWEEP_NANOS = 1_000_000_000L;
    private static final long STARVED_RETRY_NANOS = 20_000_000L;
    /// A client that is being dismissed gets no request served meanwhile, so it must not wait for the next sweep.
    private static final long DISMISSAL_STEP_NANOS = 100_000_000L;
    /// In one sweep, an overloaded loop sends back one in so many of the connections that have moved to it.
    private static final int SENT_BACK_ONE_IN = 4;

    private final Loop loop;
    private final Clock clock;
    private final Limits limits;
    private final Admission admission;
    private final Bill.Source bills;
    private final Apis apis;
    private final BiConsumer<ClientConnection, String> refusals;
    private final ResponseWriter responses;
    private final ResponseMemory memory;
    private final RequestMeters meters = new RequestMeters();
    private final ConnectionMeters connections;
    private final LinkedHashSet<ClientConnection> open = new LinkedHashSet<>();
    private final ArrayList<ClientConnection> starved = new ArrayList<>();
    private final LoopLoad load;
    /// When each listener was last closed, for connections that were between two loops at that time.
    private final Map<String, Long> listenerClosedNanos = new HashMap<>();
    /// The connections of all loops that serve the same listeners, by the loop's index; empty if none can move.
    private List<ClientConnections> neighbours = List.of();
    private Containment containment;
    private ConnectionWatcher watcher = ConnectionWatcher.NONE;
    private int nodeId;
    private boolean stopped;
    private boolean isDismissing;

    /// @param admission where everybody is counted who comes in, and told from here who leaves
    /// @param refusals hears why we closed a connection: for the log
    public ClientConnections(
            Loop loop, Clock clock, Limits limits, Admission admission, Bill.Source bills, Apis apis,
            BiConsumer<ClientConnection, String> refusals) {
        this.loop = loop;
        this.clock = clock;
        this.limits = limits;
        this.admission = admission;
        this.bills = bills;
        this.apis = apis;
        this.refusals = refusals;
        this.connections = new ConnectionMeters(clock);
        this.responses = new ResponseWriter(loop.buffers(), meters);
        this.memory = new ResponseMemory(loop, clock);
        this.load = new LoopLoad(loop, clock.nowNanos());
        this.containment = Containment.none(clock);
    }

    /// Who hears of bugs. Called before [#start].
    public void containment(Containment containment) {
        this.containment = containment;
    }

    /// Called before [#start].
    public void watcher(ConnectionWatcher it) {
        watcher = it;
    }

    /// The id gives this node its turn in a [Dismissal]. Called before [#start].
    public void nodeId(int id) {
        nodeId = id;
    }

    int nodeId() {
        return nodeId;
    }

    ConnectionWatcher watcher() {
        return watcher;
    }

    /// Lets connections move between these loops. Called before [#start].
    public void neighbours(List<ClientConnections> all) {
        assert all.get(loop.index()) == this : loop;
        neighbours = all;
    }

    /// Begins sweeping. Called on the loop.
    public void start() {
        loop.at(clock.nowNanos() + SWEEP_NANOS, this::sweep);
    }

    /// A new connection came in by `listener`.
    public Connection.Events welcome(BoundListener listener, Endpoint peer) {
        return stopped ? null : new GuardedEvents(new ClientConnection(listener, peer, this, loop.buffers(), clock));
    }

    /// Closes all connections; new ones are not welcome.
    public void stop() {
        stopped = true;
        for (ClientConnection each : new ArrayList<>(open)) each.close();
    }

    /// Closes who came by a listener that is no more. On the loop.
    public void closeThrough(String listener) {
        listenerClosedNanos.put(listener, clock.nowNanos());
        for (ClientConnection each : new ArrayList<>(open)) if (each.listener().name().equals(listener)) each.close();
    }

    public int count() {
        return open.size();
    }

    /// What is counted here.
    public RequestMeters meters() {
        return meters;
    }

    /// How things are with all connections. On the loop.
    public ConnectionFigures figures() {
        return connections.figures(open, loop.index());
    }

    Limits limits() {
        return limits;
    }

    ResponseWriter responses() {
        return responses;
    }

    ResponseMemory memory() {
        return memory;
    }

    Bill.Source bills() {
        return bills;
    }

    ConnectionMeters counts() {
        return connections;
    }

    Apis apis() {
        return apis;
    }

    void opened(ClientConnection it) {
        open.add(it);
        connections.came(it);
    }

    void closed(ClientConnection it) {
        open.remove(it);
        connections.went(it);
        watcher.closed(it);
        admission.leaves(it.listener().name(), it.peer());
    }

    Loop loop() {
        return loop;
    }

    /// @return the connections of the loop with this index; null if no connection should move there now
    ClientConnections welcoming(int index) {
        if (index >= neighbours.size()) return null;
        ClientConnections other = neighbours.get(index);
        return other.load.needsHelpOf(load) ? null : other;
    }

    void departed(ClientConnection it) {
        open.remove(it);
        starved.removeIf(each -> each == it);
        connections.moved(it, -1);
    }

    void arrived(ClientConnection it) {
        open.add(it);
        connections.moved(it, 1);
        Long closedNanos = listenerClosedNanos.get(it.listener().name());
        if (stopped || closedNanos != null && closedNanos - it.openedNanos() >= 0) it.close();
    }

    void refused(ClientConnection it, String why) {
        refusals.accept(it, why);
    }

    /// On any loop.
    void report(String request, Throwable bug) {
        containment.report(Containment.Part.REQUEST, request, bug);
    }

    void starved(ClientConnection it) {
        if (starved.isEmpty()) loop.at(clock.nowNanos() + STARVED_RETRY_NANOS, this::feedStarved);
        starved.add(it);
    }

    private void feedStarved() {
        var hungry = new ArrayList<>(starved);
        starved.clear();
        for (ClientConnection each : hungry) each.run(each::retryStarved);
    }

    private void sweep() {
        if (stopped) return;
        long now = clock.nowNanos();
        loop.at(now + SWEEP_NANOS, this::sweep);
        Guard guard = bug -> containment.report(Containment.Part.JOB, "sweep of connections", bug);
        guard.run(() -> sweep(now));
    }

    private void sweep(long now) {
        for (ClientConnection each : new ArrayList<>(open)) {
            String why = each.overdue(now, limits);
            if (why != null) {
                refused(each, why);
                each.close();
            }
        }
        if (!isDismissing) dismiss();
        if (admission.isOverfull()) makeRoom();
        load.measure(now);
        if (neighbours.size() > 1) sendSomeBack(now);
    }

    private void dismiss() {
        long now = clock.nowNanos();
        List<ClientConnection> dismissed = open.stream().filter(each -> each.isDismissed(now)).toList();
        for (ClientConnection each : dismissed) each.run(() -> each.goOnDismissing(now));
        isDismissing = !dismissed.isEmpty();
        if (isDismissing) loop.at(now + DISMISSAL_STEP_NANOS, this::dismiss);
    }

    /// Many busy clients of one partition would all move to its loop, and then share one core.
    private void sendSomeBack(long nowNanos) {
        List<ClientConnection> guests = open.stream().filter(
                each -> nowNanos - each.lastActiveNanos() < SWEEP_NANOS && load.needsHelpOf(each.first().load))
                .toList();
        guests.subList(0, Math.ceilDiv(guests.size(), SENT_BACK_ONE_IN)).forEach(ClientConnection::goBack);
    }

    /// Closes who has been silent longest, for those who have to come in although the house is full.
    private void makeRoom() {
        List<ClientConnection> silent = open.stream()
                .filter(each -> each.isSilent() && !admission.isSpared(each.listener().name()))
                .sorted(Comparator.comparingLong(ClientConnection::lastActiveNanos)).toList();
        for (ClientConnection each : silent) {
            if (!admission.takeSurplus()) return;
            refused(each, "more connections than max.connections allows");
            each.close();
        }
    }
}
