package moldau.broker.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import moldau.base.settings.Settings;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.group.share.ShareLimits;
import moldau.state.share.DeliveryRules;
import moldau.state.share.DeliveryRules.LettersFor;
import moldau.state.share.Scheduling;

/// Caches the effective settings of each share group (KIP-932) under the current metadata. Groups without overrides
/// share one result. Each event loop has its own instance.
public final class ShareGroupConfigs implements ShareLimits.OfGroup {
    private static final Map<String, String> KAFKA_DEFAULTS = Map.of(
            GroupSettings.SHARE_AUTO_OFFSET_RESET.key(), "latest",
            GroupSettings.SHARE_ISOLATION_LEVEL.key(), "read_uncommitted",
            GroupSettings.MOLDAU_SHARE_RETRY_BACKOFF_MS.key(), "0",
            GroupSettings.ERRORS_DEADLETTERQUEUE_TOPIC_NAME.key(), "");

    private final Configs configs;
    private final Supplier<ClusterImage> image;
    private final Resolved<Terms> known;

    /// @param committedOnly read_committed
    /// @param offsetReset `latest`, `earliest`, or `by_duration:` and a duration
    /// @param hasDelays whether somebody has set delivery times or a backoff. The default backoff is so short that
    ///     jobs in it count as lag, and neither that count nor retention has to read the log for them
    public record Terms(
            ShareLimits limits, DeliveryRules rules, boolean committedOnly, String offsetReset,
            boolean hasDelays, Letters letters) {}

    /// @param topic empty if the group names none
    public record Letters(String topic, Copying copying) {}

    /// Whether dead letters have the keys, values and headers of their records.
    public enum Copying { ALWAYS, NEVER, WITHOUT_NEW_READERS }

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
        return known.of(configs.layers(now), now.config(ConfigResource.group(group)));
    }

    /// The groups that have [Terms#hasDelays].
    public List<String> delayingGroups() {
        var groups = new ArrayList<String>();
        for (var all = image.get().configs().from(ConfigResource.group("")); all.hasNext(); ) {
            ConfigResource each = all.next().getKey();
            if (each.type() != ConfigResource.GROUP) break;
            if (terms(each.name()).hasDelays()) groups.add(each.name());
        }
        return groups;
    }

    /// The values that replace the defaults of [GroupSettings] on this broker.
    static Map<String, String> chosenDefaults(ConfigLayers layers) {
        return layers.effective().get(ShareGroupSettings.MOLDAU_SHARE_KAFKA_DEFAULTS) ? KAFKA_DEFAULTS : Map.of();
    }

    private static Terms terms(ConfigLayers layers, Map<String, String> own) {
        Settings broker = layers.effective();
        Settings group = GroupConfigs.effective(layers, own);
        String deadLetterTopic = group.get(GroupSettings.ERRORS_DEADLETTERQUEUE_TOPIC_NAME);
        LettersFor letters = !group.isGiven(GroupSettings.ERRORS_DEADLETTERQUEUE_TOPIC_NAME) ? LettersFor.FAILURES
                : deadLetterTopic.isEmpty() ? LettersFor.NONE : LettersFor.ALL;
        Scheduling scheduling = scheduling(group);
        boolean hasDelays = !scheduling.notBeforeHeader().isEmpty()
                || scheduling.backoffMs() > 0 && group.isGiven(GroupSettings.MOLDAU_SHARE_RETRY_BACKOFF_MS);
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
                group.get(GroupSettings.SHARE_RENEW_ACKNOWLEDGE_ENABLE), letters, scheduling);
        return new Terms(limits, rules, group.get(GroupSettings.SHARE_ISOLATION_LEVEL).equals("read_committed"),
                group.get(GroupSettings.SHARE_AUTO_OFFSET_RESET),
                hasDelays, new Letters(deadLetterTopic, copying(group)));
    }

    private static Copying copying(Settings group) {
        if (!group.isGiven(GroupSettings.ERRORS_DEADLETTERQUEUE_COPY_RECORD_ENABLE)) return Copying.WITHOUT_NEW_READERS;
        return group.get(GroupSettings.ERRORS_DEADLETTERQUEUE_COPY_RECORD_ENABLE) ? Copying.ALWAYS : Copying.NEVER;
    }

    private static Scheduling scheduling(Settings group) {
        return new Scheduling(group.get(GroupSettings.MOLDAU_SHARE_RETRY_BACKOFF_MS),
                group.get(GroupSettings.MOLDAU_SHARE_RETRY_BACKOFF_MAX_MS),
                group.get(GroupSettings.MOLDAU_SHARE_NOT_BEFORE_HEADER),
                group.get(GroupSettings.MOLDAU_SHARE_ORDER_BY_KEY), group.get(GroupSettings.MOLDAU_SHARE_TTL_MS));
    }
}
