package moldau.broker.connection;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.BiConsumer;
import moldau.base.Clock;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Network.Connection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// All connections of one loop: what they share, and the broom that closes the silent ones.
public final class ClientConnections {
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnections.class);
    private static final long SWEEP_NANOS = 1_000_000_000L;
    private static final long STARVED_RETRY_NANOS = 20_000_000L;

    private final Loop loop;
    private final Clock clock;
    private final Limits limits;
    private final Admission admission;
    private final Bill.Source bills;
    private final Apis apis;
    private final BiConsumer<ClientConnection, String> refusals;
    private final ResponseWriter responses;
    private final RequestMeters meters = new RequestMeters();
    private final ConnectionMeters connections = new ConnectionMeters();
    private final LinkedHashSet<ClientConnection> open = new LinkedHashSet<>();
    private final ArrayList<ClientConnection> starved = new ArrayList<>();
    private boolean stopped;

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
        this.responses = new ResponseWriter(loop.buffers(), meters);
    }

    /// Begins sweeping. Called on the loop.
    public void start() {
        loop.at(clock.nowNanos() + SWEEP_NANOS, this::sweep);
    }

    /// A new connection came in by `listener`.
    public Connection.Events welcome(BoundListener listener, Endpoint peer) {
        return stopped ? null : new ClientConnection(listener, peer, this, loop.buffers(), clock);
    }

    /// Closes all connections; new ones are not welcome.
    public void stop() {
        stopped = true;
        for (ClientConnection each : new ArrayList<>(open)) each.close();
    }

    /// Closes who came by a listener that is no more. On the loop.
    public void closeThrough(String listener) {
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

    Bill.Source bills() {
        return bills;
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
        admission.leaves(it.listener().name(), it.peer());
    }

    void refused(ClientConnection it, String why) {
        refusals.accept(it, why);
    }

    /// An answer that cannot be written is a bug of ours, and costs only the one who asked.
    void unsayable(Request request, Throwable bug) {
        LOG.error("The response to {} v{} cannot be serialized; closing the connection",
                request.api().apiName(), request.version(), bug);
    }

    void starved(ClientConnection it) {
        if (starved.isEmpty()) loop.at(clock.nowNanos() + STARVED_RETRY_NANOS, this::feedStarved);
        starved.add(it);
    }

    private void feedStarved() {
        var hungry = new ArrayList<>(starved);
        starved.clear();
        for (ClientConnection each : hungry) each.retryStarved();
    }

    private void sweep() {
        if (stopped) return;
        long now = clock.nowNanos();
        for (ClientConnection each : new ArrayList<>(open)) {
            String why = each.overdue(now, limits);
            if (why != null) {
                refused(each, why);
                each.close();
            }
        }
        if (admission.isOverfull()) makeRoom();
        loop.at(now + SWEEP_NANOS, this::sweep);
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
