package moldau.broker.quota;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicIntegerArray;
import moldau.base.Clock;
import moldau.base.MemoryBudget;
import moldau.base.Saturating;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.base.metrics.RecentSum;
import moldau.base.settings.Settings;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.InternalTopics;
import moldau.broker.config.QuorumSettings;
import moldau.broker.connection.Asker;
import moldau.broker.connection.Bill;
import moldau.broker.connection.Principal;
import moldau.broker.connection.Request;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.QuotaEntity;
import moldau.state.cluster.Sorted;
import moldau.wire.message.Api;
import moldau.wire.message.CreateTopicsRequest;

/// The client quotas of one node, shared by its event loops. A connection opens a [Bill] for each request, which
/// decides how long it is throttled. The controller uses a [MutationBill]. While no quota is set, no bills are created,
/// and a request costs only the read of one field.
public final class ClientQuotas implements Bill.Source {
    private static final Metric TOKENS = Metric.attribute(
            "kafka.server", "ControllerMutation", "tokens",
                    "Partitions that the client may still create or delete before it is throttled");
    private static final Metric EXEMPT = Metric.attribute(
            "kafka.server", "Request", "exempt-request-time",
                    "Request time that is exempt from quotas, in percent of one event loop");
    /// From this version on only brokers send AddPartitionsToTxn (KIP-890).
    private static final int VERIFICATIONS = 4;

    private final Clock clock;
    private final QuotaRules plugin;
    private final int windowMs;
    private final double burstSeconds;
    private final int bucketsMax;
    private final Map<QuotaKind, QuotaBuckets> buckets = new EnumMap<>(QuotaKind.class);
    private final AtomicIntegerArray muted = new AtomicIntegerArray(QuotaKind.values().length);
    private final RecentSum exempt;
    private Sorted<QuotaEntity, Sorted<String, Double>> known = Sorted.empty();
    private volatile StoredQuotas stored = StoredQuotas.NONE;
    /// Null while nobody has a quota.
    private volatile QuotaRules rules;

    /// @param plugin a quota callback that replaces the user and client quotas in the metadata, or null
    public ClientQuotas(Clock clock, Settings settings, MemoryBudget memory, QuotaRules plugin) {
        this.bucketsMax = memory.quotaBucketsMax();
        this.clock = clock;
        this.plugin = plugin;
        this.rules = plugin;
        int windowSeconds = settings.get(BrokerSettings.QUOTA_WINDOW_SIZE_SECONDS);
        this.windowMs = Saturating.toInt(windowSeconds * 1_000L);
        // Kafka measures a rate over all samples but the newest, so it allows a burst of the same size.
        this.burstSeconds = (double) Math.max(1, settings.get(BrokerSettings.QUOTA_WINDOW_NUM) - 1) * windowSeconds;
        double mutationSeconds = (double) settings.get(QuorumSettings.CONTROLLER_QUOTA_WINDOW_NUM)
                * settings.get(QuorumSettings.CONTROLLER_QUOTA_WINDOW_SIZE_SECONDS);
        for (QuotaKind kind : QuotaKind.values()) {
            double seconds = kind == QuotaKind.CONTROLLER_MUTATION ? mutationSeconds : burstSeconds;
            buckets.put(kind, new QuotaBuckets(seconds, bucketsMax, clock.nowNanos()));
        }
        this.exempt = new RecentSum(clock.nowNanos());
    }

    /// Applies the quotas of new metadata. On the controller's loop.
    public void image(ClusterImage image) {
        if (image.quotas() == known) return;
        known = image.quotas();
        var now = new StoredQuotas(known);
        stored = now;
        if (plugin != null) return;
        rules = now.isEmpty() ? null : now;
        for (QuotaKind kind : QuotaKind.values()) if (!now.has(kind)) buckets.get(kind).clear();
    }

    @Override
    public Bill open(Request request, int bytes) {
        if (rules == null) return null;
        // Other requests on a controller listener are the cluster's own, or are charged by the broker that forwarded
        // them.
        if (request.listener().controller() && !isMutation(request.api())) return null;
        return new RequestBill(this, request, bytes, isExempt(request));
    }

    private static boolean isMutation(Api api) {
        return api == Api.CREATE_TOPICS || api == Api.DELETE_TOPICS || api == Api.CREATE_PARTITIONS;
    }

    /// Authentication and inter-broker requests are exempt. Follower fetches are recognized later, once their body is
    /// parsed.
    private static boolean isExempt(Request request) {
        return switch (request.api()) {
            case SASL_HANDSHAKE, SASL_AUTHENTICATE, WRITE_TXN_MARKERS, INITIALIZE_SHARE_GROUP_STATE,
                    READ_SHARE_GROUP_STATE, WRITE_SHARE_GROUP_STATE, DELETE_SHARE_GROUP_STATE,
                    READ_SHARE_GROUP_STATE_SUMMARY -> true;
            case ADD_PARTITIONS_TO_TXN -> request.version() >= VERIFICATIONS;
            default -> false;
        };
    }

    /// Returns the bill for a request's controller mutations. This node's own requests are free. On the controller
    /// listener, another node cannot be told from a client, so there only the creation of internal topics is free, for
    /// anyone.
    ///
    /// @param version the request's version
    public MutationBill mutations(Asker asker, moldau.wire.message.Request question, int version) {
        boolean isFree = asker == Asker.SELF || asker.isDirect() && createsInternalTopics(question);
        QuotaBucket bucket = isMutation(question.api()) && !isFree
                ? bucket(QuotaKind.CONTROLLER_MUTATION, asker.principal(), asker.clientId()) : null;
        return new MutationBill(bucket, clock, question.api(), version);
    }

    private static boolean createsInternalTopics(moldau.wire.message.Request question) {
        return question instanceof CreateTopicsRequest it
                && it.topics().stream().allMatch(topic -> InternalTopics.has(topic.name()));
    }

    /// @return null without a limit
    QuotaBucket bucket(QuotaKind kind, Principal principal, String clientId) {
        QuotaRules now = rules;
        QuotaRules.Grant grant = now == null ? null : now.grant(kind, principal, clientId);
        return grant == null ? null : buckets.get(kind).of(grant, clock.nowNanos());
    }

    Clock clock() {
        return clock;
    }

    /// `quota.window.size.seconds`.
    int windowMs() {
        return windowMs;
    }

    double burstSeconds() {
        return burstSeconds;
    }

    int bucketsMax() {
        return bucketsMax;
    }

    StoredQuotas stored() {
        return stored;
    }

    /// @param connections the change in the number of connections that this kind of quota throttles
    void muted(QuotaKind kind, int connections) {
        muted.addAndGet(kind.ordinal(), connections);
    }

    /// @param time in the unit of [QuotaKind#REQUEST]
    void exempted(double time) {
        synchronized (exempt) {
            exempt.add(time, clock.nowNanos());
        }
    }

    /// On any thread.
    public void tell(Readings to) {
        long now = clock.nowNanos();
        buckets.forEach((kind, all) -> {
            to.value(kind.muted, muted.get(kind.ordinal()));
            all.each(now, (name, bucket) -> {
                String[] tags = shown(name);
                to.value(kind.rate, bucket.usedPerSecond(now), tags);
                to.value(kind.throttle, bucket.meanThrottleMs(now), tags);
                if (kind == QuotaKind.CONTROLLER_MUTATION) to.value(TOKENS, bucket.left(now), tags);
            });
        });
        if (rules == null) return;
        synchronized (exempt) {
            to.value(EXEMPT, exempt.perSecond(now));
        }
    }

    /// Formats tags as in Kafka's MBeans: empty ones are dropped, and a user name is URL-encoded unless it already is.
    private static String[] shown(List<String> tags) {
        var shown = new ArrayList<String>();
        for (int i = 0; i < tags.size(); i += 2) {
            String value = tags.get(i + 1);
            if (value.isEmpty()) continue;
            shown.add(tags.get(i));
            shown.add(tags.get(i).equals(StoredQuotas.USER) && !value.matches("[\\w.%-]*") ? escaped(value) : value);
        }
        return shown.toArray(String[]::new);
    }

    private static String escaped(String name) {
        var text = new StringBuilder();
        for (byte each : name.getBytes(StandardCharsets.UTF_8)) {
            boolean isPlain = each > 0 && (Character.isLetterOrDigit(each) || "._-".indexOf(each) >= 0);
            text.append(isPlain ? Character.toString(each) : "%%%02X".formatted(each));
        }
        return text.toString();
    }
}
