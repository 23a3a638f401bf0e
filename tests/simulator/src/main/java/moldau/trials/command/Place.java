package moldau.trials.command;

import java.util.List;
import java.util.stream.Stream;
import moldau.base.Containment.Part;

/// Where a thread of a node is, as the [Planter] sees it.
///
/// @param methods of Moldau that are on the stack, the innermost first, as `moldau.log.Log.write`
public record Place(List<String> methods) {
    private static final StackWalker STACK = StackWalker.getInstance();
    private static final List<String> REQUESTS = of("broker.api.", "broker.fetch.", "broker.connection.",
            "broker.access.", "broker.quota.");
    private static final List<String> PARTITIONS = of("log.", "replication.isr.", "broker.partition.",
            "broker.storage.", "broker.share.");
    private static final List<String> COORDINATORS = of("broker.coordinator.", "state.group.", "state.transaction.",
            "state.share.", "state.streams.", "state.Runtime.");
    private static final List<String> JOBS = of("broker.upkeep.", "broker.tier.", "broker.mirror.", "broker.replica.",
            "server.watch.", "history.", "balance.", "backup.");
    private static final List<String> SERVICES = of("console.", "registry.", "proxy.", "http.");

    /// The methods that run under a guard, with all that they call. The few lines between guards and the code that
    /// applies metadata are under none: `docs/internals/decisions/0023-a-failure-ends-the-smallest-part.md`.
    private static final List<String> GUARDED = of("base.Guard.run", "base.os.JobGuard.attempt",
            "http.HttpListener$Dispatcher.answer", "broker.connection.GuardedEvents.", "broker.api.Appends.append",
            "broker.api.Producing.allHanded", "broker.api.Producing$Part.awaitReplicas", "broker.fetch.Part.readHere",
            "broker.share.ShareReading.readPartition", "broker.partition.Partition.write",
            "log.Logs.open", "log.Log.create",
            "broker.partition.Syncing.capture",
            // These are jobs of `Work`, whose failures go to a guard.
            "broker.partition.PartitionFlush.flushLogs", "log.Cleaning.run", "log.Inspection.run",
            "log.tier.SegmentObjects.write", "broker.coordinator.Loading.decode",
            "broker.storage.CheckpointNotes.write");
    /// A bug in these halts the node even under a guard.
    private static final List<String> HALTING = of("broker.metadata.", "replication.raft.",
            "broker.controller.ActiveController.", "broker.Node.launch", "broker.storage.MoveHandover.",
            "broker.storage.ReplicaPlaces.", "broker.storage.DroppedReplicas.drop");

    private static List<String> of(String... prefixes) {
        return Stream.of(prefixes).map(each -> "moldau." + each).toList();
    }

    static Place here() {
        return new Place(STACK.walk(frames -> frames.dropWhile(each -> each.getClassName().startsWith("moldau.trials."))
                .takeWhile(each -> !each.getClassName().equals("moldau.base.sim.Universe"))
                .filter(each -> each.getClassName().startsWith("moldau."))
                .map(each -> each.getClassName() + "." + each.getMethodName()).toList()));
    }

    static boolean isOfNode(String type) {
        return partOf(type + ".") != null;
    }

    private static Part partOf(String method) {
        if (startsWithAny(method, REQUESTS)) return Part.REQUEST;
        if (startsWithAny(method, PARTITIONS)) return Part.PARTITION;
        if (startsWithAny(method, COORDINATORS)) return Part.COORDINATOR;
        if (startsWithAny(method, JOBS)) return Part.JOB;
        return startsWithAny(method, SERVICES) ? Part.SERVICE : null;
    }

    private static boolean startsWithAny(String method, List<String> prefixes) {
        return prefixes.stream().anyMatch(method::startsWith);
    }

    /// The kind of part whose code this is.
    public Part part() {
        return partOf(methods.getFirst());
    }

    /// Whether a node has to survive a bug here. The simulator's own checks call the node's code too.
    public boolean isContained() {
        return methods.stream().anyMatch(each -> startsWithAny(each, GUARDED))
                && methods.stream().noneMatch(each -> each.startsWith("moldau.trials.") || each.endsWith(".<clinit>")
                        || startsWithAny(each, HALTING));
    }

    @Override
    public String toString() {
        return methods.getFirst();
    }
}
