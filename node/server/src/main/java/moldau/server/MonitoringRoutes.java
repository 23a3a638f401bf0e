package moldau.server;

import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import moldau.base.metrics.Exposition;
import moldau.base.metrics.Readings;
import moldau.base.metrics.Recent;
import moldau.broker.Node;
import moldau.broker.NodeProbes;
import moldau.broker.Vitals;
import moldau.broker.metrics.MemoryFigures;
import moldau.http.Answerer;
import moldau.http.Call;
import moldau.http.Routes;
import moldau.http.ServiceMemory;
import moldau.server.watch.NodeWatch;

/// The HTTP routes for monitoring a node:
///
/// ```text
///   GET /metrics   everything that is counted, for Prometheus
///   GET /health    200, or 503 and what is wrong, a line for each
///   GET /live      200, or 503 and the event loops that do not respond
///   GET /ready     200, or 503 and why clients should not be sent here yet, or what has not caught up since the start
///   GET /may-stop  200, or 503 and what needs this node now
/// ```
///
/// [MetricsAccess] decides who gets the metrics and the reasons.
final class MonitoringRoutes {
    private final Vitals vitals;
    private final NodeProbes probes;
    private final StopRoute stop;
    private final int nodeId;
    private final String clusterId;
    private final IdentityMetrics identity;
    private final NodeWatch watch;
    private final ServiceMemory services;
    private final ProcessMetrics process = new ProcessMetrics();
    private final Recent recent = new Recent();

    MonitoringRoutes(Node node, NodeWatch watch, ServiceMemory services) {
        this.services = services;
        this.vitals = node.vitals();
        this.probes = node.probes();
        this.stop = new StopRoute(node);
        this.nodeId = node.settings().nodeId();
        this.clusterId = node.clusterId();
        this.identity = new IdentityMetrics(nodeId, clusterId, System.currentTimeMillis());
        this.watch = watch;
    }

    /// Adds the monitoring routes to the console's listener, where web pages of other sites cannot call them.
    Routes answerOn(Routes routes, MetricsAccess access) {
        answerers(access).forEach(routes::get);
        return routes;
    }

    /// Returns the routes of the metrics listener.
    ///
    /// @param checksHost false on a network, where callers use names that the node cannot know
    Routes answerAlone(MetricsAccess access, boolean checksHost) {
        var answerers = new HashMap<>(answerers(access));
        answerers.put("/cluster-id", call -> call.text(200, clusterId + "\n"));
        var routes = new Routes();
        answerers.forEach(checksHost ? routes::get : (path, answerer) -> routes.open("GET", path, answerer));
        return routes;
    }

    private Map<String, Answerer> answerers(MetricsAccess access) {
        return Map.of("/metrics", call -> metrics(call, access),
                "/health", probe(access, vitals::ailments, "well", "unhealthy"),
                "/live", probe(access, probes::stalledLoops, "alive", "stalled"),
                "/ready", probe(access, this::unready, "ready", "not ready"),
                "/may-stop", call -> stop.answer(call, access.admits(call)));
    }

    private List<String> unready() {
        List<String> hindrances = vitals.reasonsNotReady();
        return hindrances.isEmpty() ? probes.backlog() : hindrances;
    }

    Readings ofMBeans() {
        Readings readings = readings();
        identity.tellWithId(readings);
        return readings;
    }

    /// Reads the metrics of the node and of its process.
    private Readings readings() {
        Readings readings = vitals.readings();
        process.tell(readings);
        identity.tell(readings);
        MemoryFigures.reportServices(readings, services.usedBytes());
        return readings;
    }

    private void metrics(Call call, MetricsAccess access) throws IOException {
        access.require(call);
        Readings readings = scraped();
        OutputStream body = call.stream(Exposition.CONTENT_TYPE);
        var page = new Exposition(body, recent, System.nanoTime());
        try {
            page.write(readings);
            if (watch.lag() != null) watch.lag().write(page);
            page.flush();
        } catch (RuntimeException e) {
            call.abort(e);
            throw e;
        }
        body.close();
    }

    private Readings scraped() {
        Readings readings = readings();
        process.reportJvm(readings);
        watch.tell(readings);
        if (watch.lag() != null) ExporterMetrics.tell(vitals.summary(), nodeId, readings);
        return readings;
    }

    /// Everybody gets the status of a probe, so that it needs no credentials.
    private static Answerer probe(MetricsAccess access, Supplier<List<String>> question, String fine, String ill) {
        return call -> {
            List<String> reasons = question.get();
            call.with("Cache-Control", "no-store");
            if (reasons.isEmpty()) call.text(200, fine + "\n");
            else if (access.admits(call)) call.text(503, String.join("\n", reasons) + "\n");
            else call.text(503, "The node is " + ill + ". Whoever may read /metrics also gets the reasons here.\n");
        };
    }
}
