package moldau.server.watch;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import moldau.base.Containment;
import moldau.base.Web;
import moldau.base.fault.WebFault;
import moldau.base.os.OsWeb;
import moldau.base.os.UrlAuthority;
import moldau.client.Event;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.net.Wait;
import moldau.server.client.NodeConnection;
import moldau.server.client.NodeConnection.Job;
import moldau.wire.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Delivers notices to one webhook or topic, in order and in the background. It retries for as long as the receiver is
/// unavailable.
final class NoticeSender implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NoticeSender.class);
    /// The queue's capacity. When it is full, the oldest notices are dropped.
    private static final int WAITING_MAX = 1_000;
    private static final long PAUSE_FIRST_MS = 500;
    private static final long PAUSE_MAX_MS = 60_000;

    private interface Receiver {
        /// Sends a notice. It returns after success or a permanent rejection, and throws if a retry may help.
        void take(Payload payload) throws IOException, InterruptedException, ExecutionException;
    }

    private record Payload(String id, byte[] json) {}

    private final String name;
    private final Containment containment;
    private final Receiver receiver;
    private final BlockingQueue<Payload> waiting = new LinkedBlockingQueue<>(WAITING_MAX);
    private final Thread thread;
    private volatile boolean isClosed;

    private NoticeSender(String name, Containment containment, Receiver receiver) {
        this.containment = containment;
        this.name = name;
        this.receiver = receiver;
        this.thread = Thread.ofVirtual().name("warnings").start(this::deliver);
    }

    /// Only its host is ever logged: the rest may be a secret.
    static NoticeSender to(URI url, Web.Route route, Containment containment) {
        return new NoticeSender(UrlAuthority.hostOf(url), containment, payload -> post(url, route, payload));
    }

    static NoticeSender to(NodeConnection cluster, String topic, Containment containment) {
        return new NoticeSender("topic " + topic, containment, payload -> write(cluster, topic, payload));
    }

    private static void post(URI url, Web.Route route, Payload payload) throws IOException {
        var headers = new HashMap<>(Map.of("Content-Type", "application/json"));
        UrlAuthority authority = UrlAuthority.of(url);
        if (authority.userInfo() != null) {
            headers.put("Authorization", "Basic "
                    + Base64.getEncoder().encodeToString(authority.userInfo().getBytes(StandardCharsets.UTF_8)));
        }
        // A proxy gets the whole URL of a plain request, and would log its password.
        var request = new Web.Request(url.toString().replaceFirst("^(\\w+://)[^/?#]*@", "$1"), headers, payload.json);
        try {
            int status = OsWeb.WEB.status(request, route);
            if (status >= 500 || status == 408 || status == 429) throw new IOException("HTTP status " + status);
            if (status / 100 != 2) LOG.warn(
                    "{} rejected a warning with HTTP status {}. Check moldau.warnings.url.", authority.host(),
                    status);
        } catch (WebFault e) {
            throw new IOException(e.reason());
        }
    }

    private static void write(NodeConnection cluster, String topic, Payload payload)
            throws InterruptedException, ExecutionException {
        try {
            if (!cluster.producer().knows(topic)) {
                cluster.admin(Job.WATCH).topics().create(new TopicSpec(topic, 1, (short) -1, Map.of()), false);
            }
        } catch (Refused e) {
            if (e.code() != Errors.TOPIC_ALREADY_EXISTS) LOG.debug("The topic {} was not made", topic, e);
        }
        cluster.write(Event.of(topic, payload.id.getBytes(StandardCharsets.UTF_8), payload.json));
    }

    /// Whether all earlier notices are delivered or on their way.
    boolean isIdle() {
        return waiting.isEmpty();
    }

    void send(String id, byte[] json) {
        while (!waiting.offer(new Payload(id, json))) {
            if (waiting.poll() != null) LOG.warn(
                    "Dropped a warning for {}, because {} warnings are already waiting to be sent", name, WAITING_MAX);
        }
    }

    private void deliver() {
        try {
            while (!isClosed) {
                Payload payload = waiting.take();
                Wait wait = Wait.inRealTime().every(PAUSE_FIRST_MS).doublingTo(PAUSE_MAX_MS);
                while (!isClosed && !isTaken(payload, wait.pauses() == 0)) wait.pause();
            }
        } catch (InterruptedException | Unreachable _) {
            // The node stops.
        }
    }

    private boolean isTaken(Payload payload, boolean isFirstTry) throws InterruptedException {
        try {
            receiver.take(payload);
            return true;
        } catch (IOException | ExecutionException | RuntimeException | Error e) {
            if (isClosed) return false;
            boolean isBug = (e instanceof RuntimeException || e instanceof Error) && !NodeConnection.isExpected(e);
            if (isBug) containment.report(Containment.Part.JOB, "warnings to " + name, e);
            else if (isFirstTry) LOG.warn("Could not send a warning to {}, and will retry: {}", name, e.getMessage());
            return false;
        }
    }

    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
    }
}
