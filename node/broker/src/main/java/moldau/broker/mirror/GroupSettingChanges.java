package moldau.broker.mirror;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.base.Printable;
import moldau.state.cluster.ConfigResource;
import moldau.wire.Errors;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.message.DescribeConfigsRequest;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.ListConfigResourcesRequest;
import moldau.wire.message.ListConfigResourcesResponse;
import moldau.wire.mirror.MirrorDefinition;

/// Decides which settings of groups a mirror sets and removes. They say how a queue delivers its records, so a queue
/// on the mirror's topics is incomplete without them. For other groups, missing settings are only named.
///
/// A setting is removed only if the mirror has seen the source have it. A group that also reads writable topics here is
/// an application of this cluster, and is never changed.
///
/// @param readers the groups that have offsets in the mirror's topics at the source
/// @param queues the share groups among them
public record GroupSettingChanges(
        MirrorDefinition mirror, LocalTopics local, Set<String> readers, Set<String> queues, MirrorNotes notes) {
    /// Asks for the groups that have settings. Apache Kafka knows this request from 4.1 on.
    public static final ListConfigResourcesRequest CONFIGURED =
            ListConfigResourcesRequest.DEFAULT.withResourceTypes(List.of(ConfigResource.GROUP));
    private static final byte SET_ON_GROUP = 8;

    /// Returns the groups to ask for their settings.
    ///
    /// @param answer the source's, to [#CONFIGURED]
    public List<String> groups(ListConfigResourcesResponse answer) {
        if (answer.errorCode() == Errors.NONE) {
            return answer.configResources().stream().map(each -> each.resourceName()).sorted().toList();
        }
        notes.notCopied(MirrorFailure.text(answer.errorCode(),
                "settings of groups, if there are any. Listing them takes DescribeConfigs on the source", null));
        return List.of();
    }

    public static DescribeConfigsRequest describe(List<String> groups) {
        return DescribeConfigsRequest.DEFAULT.withResources(groups.stream()
                .map(each -> new DescribeConfigsRequest.Resource(ConfigResource.GROUP, each, null)).toList());
    }

    /// Returns what the group sets at the source; null if the source refuses to say.
    ///
    /// @param mayDelay whether the source may run Moldau, whose queues would deliver jobs early without their settings
    public Map<String, String> theirs(DescribeConfigsResponse.Resource group, boolean mayDelay) {
        if (group.errorCode() == Errors.NONE) return own(group.configs());
        lacks(group.resourceName(), mayDelay,
                MirrorFailure.text(group.errorCode(), "reading them takes DescribeConfigs on the group", null));
        return null;
    }

    public static Map<String, String> own(List<DescribeConfigsResponse.Config> described) {
        return CarriedSettings.values(described.stream().filter(each -> each.configSource() == SET_ON_GROUP).toList());
    }

    /// Returns the changes that would make a group's settings those of the source. A null value removes the setting.
    ///
    /// @param seen the settings that the source had the last time
    public static Map<String, String> differences(
            Map<String, String> theirs, Map<String, String> ours, Set<String> seen) {
        var changes = new TreeMap<>(theirs);
        ours.forEach(changes::remove);
        for (String key : seen) if (ours.containsKey(key) && !theirs.containsKey(key)) changes.put(key, null);
        return changes;
    }

    /// Whether the mirror may make the [#differences] of a group. If not, that is noted.
    ///
    /// @param isInUse whether the group has offsets in a writable topic here
    public boolean mayChange(String group, boolean isInUse) {
        boolean isAskedFor =
                readers.contains(group) || AccessScope.of(mirror, local, List.of(), List.of()).isWholeCluster();
        if (isInUse) lacks(group, "it also reads writable topics here. Set them yourself");
        else if (!isAskedFor) lacks(group, "it has no offsets in the mirror's topics, and --copy does not name groups");
        return isAskedFor && !isInUse;
    }

    void lacks(String group, String why) {
        lacks(group, true, why);
    }

    private void lacks(String group, boolean mattersToQueue, String why) {
        String text = "the settings of group " + Printable.escape(group) + ": " + why;
        if (mattersToQueue && queues.contains(group)) notes.leftOut(text);
        else notes.notCopied(text);
    }
}
