package moldau.broker.config;

import java.util.Map;
import java.util.function.Supplier;
import moldau.base.settings.Settings;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.group.streams.StreamsLimits;

/// Caches the effective settings of each streams group (KIP-1071) under the current metadata. Groups without overrides
/// share one result. Each event loop has its own instance.
public final class StreamsGroupConfigs implements StreamsLimits.OfGroup {
    private final Configs configs;
    private final Supplier<ClusterImage> image;
    private final Resolved<StreamsLimits> known;

    public StreamsGroupConfigs(Configs configs, Supplier<ClusterImage> image) {
        this.configs = configs;
        this.image = image;
        this.known = configs.resolved(StreamsGroupConfigs::limits);
    }

    @Override
    public StreamsLimits of(String group) {
        ClusterImage now = image.get();
        return known.of(configs.layers(now), now.config(ConfigResource.group(group)));
    }

    private static StreamsLimits limits(ConfigLayers layers, Map<String, String> own) {
        Settings broker = layers.effective();
        Settings group = GroupConfigs.effective(layers, own);
        return new StreamsLimits(
                GroupBounds.within(broker, group, GroupSettings.STREAMS_SESSION_TIMEOUT_MS),
                GroupBounds.within(broker, group, GroupSettings.STREAMS_HEARTBEAT_INTERVAL_MS),
                group.get(GroupSettings.STREAMS_INITIAL_REBALANCE_DELAY_MS),
                GroupBounds.within(broker, group, GroupSettings.STREAMS_ASSIGNMENT_INTERVAL_MS),
                GroupBounds.within(broker, group, GroupSettings.STREAMS_NUM_STANDBY_REPLICAS),
                broker.get(GroupCoordinatorSettings.GROUP_STREAMS_MAX_SIZE),
                group.get(GroupSettings.STREAMS_RACK_AWARE_ASSIGNMENT_TAGS),
                GroupBounds.within(broker, group, GroupSettings.STREAMS_TASK_OFFSET_INTERVAL_MS),
                group.get(GroupSettings.STREAMS_ACCEPTABLE_RECOVERY_LAG));
    }
}
