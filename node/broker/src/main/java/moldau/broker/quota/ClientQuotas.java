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

/// The quotas of one node, for all its loops. A connection opens a [Bill] here for each request and is muted for as
/// long as that says; the controller asks for a [MutationBill]. While no quota is set there are no bills, and a
/// request pays with the read of one field.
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

    /// @param plugin says which quota holds for users and clients, in the place of the metadata; null without one
    public ClientQuotas(Clock clock, Settings settings, MemoryBudget memory, QuotaRules plugin) {
        this.bucketsMax = memory.quotaBucketsMax();
        this.clock = clock;
        this.plugin = plugin;
        this.rules = plugin;
        int windowSeconds = settings.get(BrokerSettings.QUOTA_WINDOW_SIZE_SECONDS);
        this.windowMs = Saturating.toInt(windowSeconds * 1_000L);
        // Kafka measures over all samples but the one that has just begun: so much passes at once there, too.
        this.burstSeconds = (double) Math.max(1, settings.get(BrokerSettings.QUOTA_WINDOW_NUM) - 1) * windowSeconds;
        double mutationSeconds = (double) settings.get(QuorumSettings.CONTROLLER_QUOTA_WINDOW_NUM)
                * settings.get(QuorumSettings.CONTROLLER_QUOTA_WINDOW_SIZE_SECONDS);
        for (QuotaKind kind : QuotaKind.values()) {
            double seconds = kind == QuotaKind.CONTROLLER_MUTATION ? mutationSeconds : burstSeconds;
            buckets.put(kind, new QuotaBuckets(seconds, bucketsMax, clock.nowNanos()));
        }
        this.exempt = new RecentSum(clock.nowNanos());
    }

    /// What the cluster knows from now on. On the controller's loop.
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
        // What else comes by a controller's listener keeps the cluster alive, or is settled by the broker it came to.
        if (request.listener().controller() && !isMutation(request.api())) return null;
        return new RequestBill(this, request, bytes, isExempt(request));
    }

    private static boolean isMutation(Api api) {
        return api == Api.CREATE_TOPICS || api == Api.DELETE_TOPICS || api == Api.CREATE_PARTITIONS;
    }

    /// Log-ins, and what nodes ask of each other. A follower's fetch is known only when it has been read.
    private static boolean isExempt(Request request) {
        return switch (request.api()) {
            case SASL_HANDSHAKE, SASL_AUTHENTICATE, WRITE_TXN_MARKERS, INITIALIZE_SHARE_GROUP_STATE,
                    READ_SHARE_GROUP_STATE, WRITE_SHARE_GROUP_STATE, DELETE_SHARE_GROUP_STATE,
                    READ_SHARE_GROUP_STATE_SUMMARY -> true;
            case ADD_PARTITIONS_TO_TXN -> request.version() >= VERIFICATIONS;
            default -> false;
        };
    }

    /// What a question to the controller costs. This node pays nothing for the topics that it needs. Another node
    /// cannot be told from a client at the controller's listener, so there the cluster's internal topics are free,
    /// whoever creates them, and all else is paid for.
    ///
    /// @param version in which it was asked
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

    /// @param connections so many more are muted by this kind; or fewer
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

    /// As Kafka's MBeans have them: without the empty ones, and a user's name as in a URL unless it is so already.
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
