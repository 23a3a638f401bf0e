package moldau.broker.config;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.Supplier;
import moldau.base.Printable;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.Sorted;
import moldau.state.group.common.DisconnectPolicy;
import moldau.state.group.common.GroupType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides which disconnected members a group may remove before their session timeout. The group's own setting takes
/// precedence. By default, members are removed where that is safe, unless fast failover is off or an operator has set
/// the session timeout for the broker or the group. Each event loop has its own instance.
public final class DisconnectConfigs implements DisconnectPolicy {
    private static final Logger LOG = LoggerFactory.getLogger(DisconnectConfigs.class);
    private static final Map<GroupType, Timing> TIMINGS = Map.of(
            GroupType.CONSUMER,
            new Timing(GroupSettings.CONSUMER_SESSION_TIMEOUT_MS, GroupSettings.CONSUMER_HEARTBEAT_INTERVAL_MS),
            GroupType.SHARE,
            new Timing(GroupSettings.SHARE_SESSION_TIMEOUT_MS, GroupSettings.SHARE_HEARTBEAT_INTERVAL_MS),
            GroupType.STREAMS,
            new Timing(GroupSettings.STREAMS_SESSION_TIMEOUT_MS, GroupSettings.STREAMS_HEARTBEAT_INTERVAL_MS));

    private final Supplier<ClusterImage> image;
    private final Map<GroupType, Terms> ofBroker = new EnumMap<>(GroupType.class);

    /// The group settings of one protocol.
    private record Timing(Setting<Integer> session, Setting<Integer> heartbeat) {}

    public DisconnectConfigs(Settings broker, Supplier<ClusterImage> image) {
        this.image = image;
        // A classic member chooses its own session timeout, and an operator only the least that is allowed.
        Setting<Integer> least = GroupCoordinatorSettings.GROUP_MIN_SESSION_TIMEOUT_MS;
        ofBroker.put(GroupType.CLASSIC, new Terms(FastFailover.isOn(broker) ? Removable.SAFE : Removable.NONE,
                FastFailover.shortens(broker, least) ? 0 : broker.get(least), false));
        TIMINGS.forEach((protocol, it) -> ofBroker.put(protocol, FastFailover.shortens(broker, synonym(it.session))
                ? new Terms(Removable.SAFE, 0, !broker.isGiven(synonym(it.heartbeat))) : Terms.OFF));
    }

    private static Setting<?> synonym(Setting<?> ofGroup) {
        return BrokerSettings.TABLE.get(GroupBounds.synonym(ofGroup.key()));
    }

    @Override
    public Terms terms(String groupId, GroupType protocol) {
        Sorted<String, String> own = image.get().config(ConfigResource.group(groupId));
        Terms terms = byTimeouts(own, protocol);
        String chosen = own.get(GroupSettings.MOLDAU_REMOVE_DISCONNECTED_MEMBERS.key());
        return switch (chosen == null ? "" : chosen.strip()) {
            case "all" -> new Terms(Removable.ALL, terms.silenceMsMin(), terms.hastensHeartbeats());
            case "none" -> Terms.OFF;
            default -> terms;
        };
    }

    private Terms byTimeouts(Sorted<String, String> own, GroupType protocol) {
        Terms terms = ofBroker.get(protocol);
        if (!(TIMINGS.get(protocol) instanceof Timing timing)) return terms;
        if (own.has(timing.session.key())) return Terms.OFF;
        return own.has(timing.heartbeat.key()) ? new Terms(terms.removable(), 0, false) : terms;
    }

    @Override
    public void removed(Removal it) {
        LOG.info("Removing member {} (client {} at {}) from group {}: its connection closed {} ms ago, and it has sent"
                + " no heartbeat for {} ms", Printable.of(it.memberId()), Printable.of(it.last().clientId()),
                it.last().host(), Printable.of(it.groupId()), it.closedMs(), it.silentMs());
    }
}
