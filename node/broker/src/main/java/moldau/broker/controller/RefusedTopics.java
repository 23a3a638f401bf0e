package moldau.broker.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.Clock;
import moldau.base.Printable;
import moldau.state.cluster.ClusterImage;
import moldau.wire.Errors;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The topics that this broker tried to create automatically, and that the controller refused. No client receives such
/// a refusal: clients only see that a coordinator or a leader is not available, and retry for ever. Thread-safe.
public final class RefusedTopics {
    private static final Logger LOG = LoggerFactory.getLogger(RefusedTopics.class);
    private static final long LOG_EVERY_MS = 300_000;
    /// A refusal that nobody has run into for this long is forgotten.
    private static final long REMEMBER_MS = 600_000;
    /// Clients choose the names of ordinary topics, so all of those share one entry.
    private static final String ORDINARY = "";
    private static final Map<String, Purpose> INTERNAL = Map.of(
            "__consumer_offsets", new Purpose("consumer groups", "offsets.topic.replication.factor"),
            "__transaction_state", new Purpose("transactions",
                    "transaction.state.log.replication.factor and transaction.state.log.min.isr"),
            "__share_group_state", new Purpose("share groups",
                    "share.coordinator.state.topic.replication.factor and share.coordinator.state.topic.min.isr"),
            "__remote_log_metadata", new Purpose("uploads to remote storage",
                    "rlmm.config.remote.log.metadata.topic.replication.factor"));
    private static final Purpose OF_CLIENTS = new Purpose("its clients", "default.replication.factor");

    private record Purpose(String users, String settings) {}

    /// @param brokersNeeded how many brokers would remove the cause; 0 if that is unknown or more brokers do not help
    /// @param advice sentences that say what follows from the refusal, and what to do
    public record Refusal(String topic, int brokersNeeded, String advice, long atMs) {
        public boolean isInternal() {
            return INTERNAL.containsKey(topic);
        }

        public String text() {
            return "topic " + topic + " cannot be created. " + advice;
        }
    }

    private final Clock clock;
    private final Map<String, Refusal> refusals = new TreeMap<>();
    private final Map<String, Long> loggedMs = new TreeMap<>();

    public RefusedTopics(Clock clock) {
        this.clock = clock;
    }

    /// Returns a channel that works like the given one, and notes the outcome of each request to create topics.
    public ControllerChannel watching(ControllerChannel controller) {
        return (asker, question, version, loop, reply) -> controller.ask(asker, question, version, loop, answer -> {
            if (question instanceof CreateTopicsRequest asked && answer instanceof CreateTopicsResponse outcome) {
                for (var each : outcome.topics()) if (isLasting(each)) note(asked, each);
            }
            reply.accept(answer);
        });
    }

    private static boolean isLasting(CreateTopicsResponse.Topic outcome) {
        short error = outcome.errorCode();
        if (!INTERNAL.containsKey(outcome.name())) return error == Errors.INVALID_REPLICATION_FACTOR;
        return error != Errors.NONE && error != Errors.TOPIC_ALREADY_EXISTS && !Errors.retriable(error);
    }

    private synchronized void note(CreateTopicsRequest asked, CreateTopicsResponse.Topic outcome) {
        String topic = outcome.name();
        Purpose purpose = INTERNAL.getOrDefault(topic, OF_CLIENTS);
        String reason = outcome.errorMessage() == null ? Errors.message(outcome.errorCode()) : outcome.errorMessage();
        String advice = "Until it exists, " + purpose.users + " cannot work. The controller says: " + reason
                + (reason.endsWith(".") ? "" : ".");
        int needed = 0;
        if (outcome.errorCode() == Errors.INVALID_REPLICATION_FACTOR) {
            advice += " Start more brokers, or lower " + purpose.settings + ".";
            for (var each : asked.topics()) {
                if (each.name().equals(topic)) needed = Math.max(0, each.replicationFactor());
            }
        }
        var refusal = new Refusal(topic, needed, advice, clock.nowMs());
        String key = refusal.isInternal() ? topic : ORDINARY;
        refusals.put(key, refusal);
        Long lastMs = loggedMs.get(key);
        if (lastMs != null && refusal.atMs - lastMs < LOG_EVERY_MS) return;
        loggedMs.put(key, refusal.atMs);
        LOG.warn("The {}", Printable.escape(refusal.text()));
    }

    /// Returns the refusals whose cause still exists, as far as the metadata shows.
    public synchronized List<Refusal> current(ClusterImage image) {
        int active = 0;
        for (var each : image.brokers()) if (!each.getValue().fenced()) active++;
        int brokers = active;
        refusals.values().removeIf(each -> image.topic(each.topic) != null || clock.nowMs() - each.atMs > REMEMBER_MS
                || each.brokersNeeded > 0 && brokers >= each.brokersNeeded);
        return new ArrayList<>(refusals.values());
    }
}
