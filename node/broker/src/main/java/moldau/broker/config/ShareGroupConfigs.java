package moldau.broker.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import moldau.base.settings.Settings;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Features;
import moldau.state.group.share.ShareLimits;
import moldau.state.share.DeliveryRules;
import moldau.state.share.Scheduling;

/// Caches the effective settings of each share group (KIP-932) under the current metadata. Groups without overrides
/// share one result. Each event loop has its own instance.
public final class ShareGroupConfigs implements ShareLimits.OfGroup {
    private final Configs configs;
    private final Supplier<ClusterImage> image;
    private final Resolved<Terms> known;

    /// @param committedOnly read_committed
    /// @param offsetReset `latest`, `earliest`, or `by_duration:` and a duration
    /// @param deadLetterTopic empty if there is none
    /// @param copiesRecords whether dead letters have the keys and values of their records
    public record Terms(
            ShareLimits limits, DeliveryRules rules, boolean committedOnly, String offsetReset,
            String deadLetterTopic, boolean copiesRecords) {}

    public ShareGroupConfigs(Configs configs, Supplier<ClusterImage> image) {
        this.configs = configs;
        this.image = image;
        this.known = configs.resolved(ShareGroupConfigs::terms);
    }

    @Override
    public ShareLimits of(String group) {
        return terms(group).limits();
    }

    public Terms terms(String group) {
        ClusterImage now = image.get();
        Terms terms = known.of(configs.layers(now), now.config(ConfigResource.group(group)));
        if (now.feature(Features.SHARE) >= Features.SHARE_DEAD_LETTERS
                || !terms.rules().keepsDeadLetters()) return terms;
        return new Terms(terms.limits(), terms.rules().withoutDeadLetters(),
                terms.committedOnly(), terms.offsetReset(), "", false);
    }

    /// The groups that have delivery times or backoff.
    public List<String> delayingGroups() {
        var groups = new ArrayList<String>();
        for (var all = image.get().configs().from(ConfigResource.group("")); all.hasNext(); ) {
            ConfigResource each = all.next().getKey();
            if (each.type() != ConfigResource.GROUP) break;
            if (terms(each.name()).rules().scheduling().delays()) groups.add(each.name());
        }
        return groups;
    }

    private static Terms terms(ConfigLayers layers, Map<String, String> own) {
        Settings broker = layers.effective();
        Settings group = GroupConfigs.effective(layers, own);
        String deadLetterTopic = group.get(GroupSettings.ERRORS_DEADLETTERQUEUE_TOPIC_NAME);
        var limits = new ShareLimits(
                GroupBounds.within(broker, group, GroupSettings.SHARE_SESSION_TIMEOUT_MS),
                GroupBounds.within(broker, group, GroupSettings.SHARE_HEARTBEAT_INTERVAL_MS),
                GroupBounds.within(broker, group, GroupSettings.SHARE_ASSIGNMENT_INTERVAL_MS),
                broker.get(ShareGroupSettings.GROUP_SHARE_MAX_SIZE),
                broker.get(ShareGroupSettings.GROUP_SHARE_INITIALIZE_RETRY_INTERVAL_MS));
        var rules = new DeliveryRules(
                GroupBounds.within(broker, group, GroupSettings.SHARE_RECORD_LOCK_DURATION_MS),
                GroupBounds.within(broker, group, GroupSettings.SHARE_DELIVERY_COUNT_LIMIT),
                GroupBounds.within(broker, group, GroupSettings.SHARE_PARTITION_MAX_RECORD_LOCKS),
                group.get(GroupSettings.SHARE_RENEW_ACKNOWLEDGE_ENABLE), !deadLetterTopic.isEmpty(), scheduling(group));
        return new Terms(limits, rules, group.get(GroupSettings.SHARE_ISOLATION_LEVEL).equals("read_committed"),
                group.get(GroupSettings.SHARE_AUTO_OFFSET_RESET),
                deadLetterTopic, group.get(GroupSettings.ERRORS_DEADLETTERQUEUE_COPY_RECORD_ENABLE));
    }

    private static Scheduling scheduling(Settings group) {
        return new Scheduling(group.get(GroupSettings.MOLDAU_SHARE_RETRY_BACKOFF_MS),
                group.get(GroupSettings.MOLDAU_SHARE_RETRY_BACKOFF_MAX_MS),
                group.get(GroupSettings.MOLDAU_SHARE_NOT_BEFORE_HEADER),
                group.get(GroupSettings.MOLDAU_SHARE_ORDER_BY_KEY), group.get(GroupSettings.MOLDAU_SHARE_TTL_MS));
    }
}
