package moldau.broker.mirror;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import moldau.log.TopicPartition;
import moldau.state.cluster.ConfigResource;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.ListConfigResourcesResponse;
import moldau.wire.mirror.MirrorDefinition;

/// Makes the [GroupSettingChanges] of a mirror.
final class GroupSettingsCopier {
    private static final int AT_ONCE = 100;

    private final TargetCluster target;
    /// The keys that each group had set at the source when both clusters last matched.
    private final Map<String, Set<String>> seen = new TreeMap<>();

    GroupSettingsCopier(TargetCluster target) {
        this.target = target;
    }

    /// @param readers the groups that have offsets in the mirror's topics at the source
    CompletableFuture<Void> copy(MirrorDefinition mirror, SourceCluster source,
            Map<String, Map<TopicPartition, GroupOffsetReader.Committed>> readers, MirrorNotes notes) {
        var queues = new TreeSet<>(readers.keySet());
        queues.removeIf(each -> readers.get(each).values().stream().noneMatch(GroupOffsetReader.Committed::isShare));
        var rules = new GroupSettingChanges(mirror, target, readers.keySet(), queues, notes);
        var theirs = new TreeMap<String, Map<String, String>>();
        var listed = source.askAny(GroupSettingChanges.CONFIGURED, ListConfigResourcesResponse.class);
        return MirrorFailure.ifSupported(listed, ListConfigResourcesResponse.DEFAULT).thenCompose(answer -> {
            var groups = new TreeSet<>(rules.groups(answer));
            groups.addAll(seen.keySet());
            return LoopFutures.inChunks(groups, SourceCluster.DESCRIBED_AT_ONCE, chunk -> source
                    .askAny(GroupSettingChanges.describe(chunk), DescribeConfigsResponse.class)
                    .thenAccept(described -> described.results().forEach(each ->
                            theirs.compute(each.resourceName(), (_, _) -> rules.theirs(each, source.mayRunMoldau)))));
        }).thenCompose(_ -> follow(rules, theirs));
    }

    private CompletableFuture<Void> follow(GroupSettingChanges rules, Map<String, Map<String, String>> theirs) {
        var changes = new TreeMap<String, Map<String, String>>();
        theirs.forEach((group, settings) -> {
            Map<String, String> differences = GroupSettingChanges.differences(settings,
                    target.image().config(resource(group)).toMap(), seen.getOrDefault(group, Set.of()));
            if (differences.isEmpty()) remember(group, settings);
            else changes.put(group, differences);
        });
        if (changes.isEmpty()) return LoopFutures.done();
        var unread = new MirrorNotes();
        return GroupOffsetReader.all(target, it -> target.mirrorOf(it) == null, false, unread).thenCompose(inUse -> {
            if (unread.holdsUp()) throw new MirrorFailure(unread.of(rules.mirror().name()).getFirst().text());
            changes.keySet().removeIf(group -> !rules.mayChange(group, inUse.containsKey(group)));
            return LoopFutures.each(changes.keySet(), AT_ONCE, group -> LoopFutures.noting(
                    target.alter(resource(group), changes.get(group)).thenRun(() -> remember(group, theirs.get(group))),
                    why -> rules.lacks(group, why)));
        });
    }

    private void remember(String group, Map<String, String> settings) {
        if (settings.isEmpty()) seen.remove(group);
        else seen.put(group, settings.keySet());
    }

    private static ConfigResource resource(String group) {
        return new ConfigResource(ConfigResource.GROUP, group);
    }
}
