package moldau.http;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import moldau.registry.rest.Registry;

/// The callers of a console or registry that requires no authentication. Each address has its own clients, because
/// brokers authorize a connection for one address.
public final class AnonymousCallers implements AutoCloseable {
    /// Beyond this many addresses, the clients that were idle for longest are closed.
    private static final int KEPT_MAX = 32;
    /// Beyond this many addresses with a request in progress, callers are refused.
    private static final int ACTIVE_MAX = 256;

    private static final class Caller {
        final CallerClients cluster;
        Routes routes;
        int requests;

        Caller(CallerClients cluster) {
            this.cluster = cluster;
        }
    }

    private final Callers callers;
    private final Function<String, CallerClients> clusters;
    /// By address, the least recently used first.
    private final LinkedHashMap<String, Caller> known = new LinkedHashMap<>(16, 0.75f, true);
    private boolean isClosed;

    /// @param clusters returns the cluster as a caller at an address sees it, without connecting yet
    public AnonymousCallers(Callers callers, Function<String, CallerClients> clusters) {
        this.callers = callers;
        this.clusters = clusters;
    }

    /// Adds the console's API.
    public Routes answerOn(Routes routes, Function<CallerClients, Routes> apis) {
        return routes.get("/api/*", call -> answer(call, apis)).post("/api/*", call -> answer(call, apis));
    }

    private void answer(Call call, Function<CallerClients, Routes> apis) throws Exception {
        callers.checkBrokers(call);
        Caller caller = enter(callers.sharedAddress(call));
        try {
            routes(caller, apis).answer(call);
        } finally {
            leave(caller);
        }
    }

    private synchronized Routes routes(Caller caller, Function<CallerClients, Routes> apis) {
        if (caller.routes == null) caller.routes = apis.apply(caller.cluster);
        return caller.routes;
    }

    /// Returns the schema registry for the caller of one request.
    public Registry registry(Call call, Function<CallerClients, Registry> registries) {
        return request -> {
            Caller caller = enter(callers.sharedAddress(call));
            try {
                return registries.apply(caller.cluster).ask(request);
            } finally {
                leave(caller);
            }
        };
    }

    private synchronized Caller enter(String address) {
        if (isClosed) throw new Refusal(503, "The node is shutting down.");
        if (known.size() >= ACTIVE_MAX && !known.containsKey(address)) {
            throw new Refusal(503, "Too many hosts are sending requests at the same time. Try again.");
        }
        Caller caller = known.computeIfAbsent(address, _ -> new Caller(clusters.apply(address)));
        caller.requests++;
        return caller;
    }

    private void leave(Caller caller) {
        List<Caller> idle = new ArrayList<>();
        synchronized (this) {
            caller.requests--;
            for (var all = known.values().iterator(); known.size() > KEPT_MAX && all.hasNext();) {
                Caller each = all.next();
                if (each.requests > 0) continue;
                all.remove();
                idle.add(each);
            }
        }
        idle.forEach(each -> each.cluster.close());
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        known.values().forEach(each -> each.cluster.close());
    }
}
