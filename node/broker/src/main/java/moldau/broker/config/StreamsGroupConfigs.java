package moldau.broker.config;

import java.util.IdentityHashMap;
import java.util.function.Supplier;
import moldau.base.settings.Settings;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Sorted;
import moldau.state.group.streams.StreamsLimits;

/// What holds for each streams group (KIP-1071) under the image of the moment, each worked out once: groups without
/// own configs share one. One per loop.
public final class StreamsGroupConfigs implements StreamsLimits.OfGroup {
    private static final int REMEMBERED_MAX = 10_000;

    private final Configs configs;
    private final Supplier<ClusterImage> image;
    private final IdentityHashMap<Sorted<String, String>, StreamsLimits> known = new IdentityHashMap<>();
    private ConfigLayers layers;

    public StreamsGroupConfigs(Configs configs, Supplier<ClusterImage> image) {
        this.configs = configs;
        this.image = image;
    }

    @Override
    public StreamsLimits of(String group) {
        ClusterImage now = image.get();
        ConfigLayers holding = configs.layers(now);
        if (holding != layers || known.size() > REMEMBERED_MAX) known.clear();
        layers = holding;
        return known.computeIfAbsent(now.config(ConfigResource.group(group)), own -> limits(holding, own));
    }

    private static StreamsLimits limits(ConfigLayers layers, Sorted<String, String> own) {
        Settings broker = layers.effective();
        Settings group = GroupConfigs.effective(layers, own.toMap());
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
