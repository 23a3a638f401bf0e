package moldau.broker.mirror;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.base.Guard;
import moldau.broker.logging.Seldom;
import moldau.broker.partition.Shard;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.TopicImage;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorReport;
import moldau.wire.mirror.TopicMirror;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes mirrored topics writable that are marked as closing, but that no [MirrorManager] will release. The controller
/// marks a topic so when it is undeleted and its mirror is gone or no longer selects it.
final class AbandonedTopics {
    private static final Logger LOG = LoggerFactory.getLogger(AbandonedTopics.class);

    private final Shard shard;
    private final Guard guard;
    private final Seldom logged;
    private final Set<String> closing = new TreeSet<>();
    /// Null while no topic is abandoned.
    private TopicRelease release;
    private boolean isBusy;

    AbandonedTopics(Shard shard, Guard guard) {
        this.guard = guard;
        this.shard = shard;
        this.logged = new Seldom(shard.clock());
    }

    void applied(ClusterDelta delta) {
        for (ConfigResource each : delta.configs()) if (each.type() == ConfigResource.TOPIC) closing.add(each.name());
        closing.removeIf(each -> !isClosing(delta.after(), each));
    }

    /// Looks at all topics, for when a change may have been missed.
    void findClosing(ClusterImage image) {
        closing.clear();
        for (var each : image.topics()) if (isClosing(image, each.getKey())) closing.add(each.getKey());
    }

    /// After a bug, the round that is under way may never end.
    void forgetRound() {
        isBusy = false;
    }

    private static boolean isClosing(ClusterImage image, String topic) {
        TopicMirror mirror = TopicMirror.of(image.config(ConfigResource.topic(topic))::get);
        return mirror != null && mirror.isClosing() && image.topic(topic) != null;
    }

    /// Whether any topic is closing, abandoned or not.
    boolean needsTicks() {
        return !closing.isEmpty();
    }

    /// Only the broker that manages the mirrors calls this.
    void tick(TargetCluster target, Map<String, MirrorDefinition> mirrors) {
        if (isBusy) return;
        var byMirror = new TreeMap<String, List<TopicImage>>();
        for (String topic : closing) {
            String name = target.mirrorOf(topic).name();
            if (mirrors.containsKey(name) && mirrors.get(name).phase().isOver()) continue;
            byMirror.computeIfAbsent(name, _ -> new ArrayList<>()).add(target.image().topic(topic));
        }
        if (byMirror.isEmpty()) {
            release = null;
            return;
        }
        if (release == null) release = new TopicRelease(target, new GroupCopier(target, shard.clock()), shard.clock());
        isBusy = true;
        LoopFutures.finish(LoopFutures.each(byMirror.keySet(), 1, name -> {
            var notes = new MirrorNotes();
            var finished = release.finish(MirrorDefinition.standIn(name), byMirror.get(name), notes);
            return LoopFutures.noting(finished, notes::problem).thenRun(() -> notes.of(name).forEach(this::log));
        }).whenComplete((_, _) -> isBusy = false), shard.loop(), guard);
    }

    private void log(MirrorReport.Note note) {
        if (!logged.isDue(note.text())) return;
        LOG.info("An undeleted topic of mirror {} is not writable yet: {}", note.mirror(), note.text());
    }
}
