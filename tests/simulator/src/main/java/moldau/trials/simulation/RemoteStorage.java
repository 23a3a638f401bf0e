package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import moldau.base.sim.Chance;
import moldau.broker.partition.Partition;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.KeptTopic;
import moldau.state.cluster.KeptTopics;
import moldau.state.cluster.TopicImage;
import moldau.wire.message.CreateTopicsRequest;

/// The remote storage of a cluster: the object store and its faults, the settings of tiered topics, and the promise
/// that once the faults have ended every closed segment gets there, and those of deleted topics leave it (I72).
final class RemoteStorage {
    private static final long DELAY_NANOS_MIN = 200_000;
    private static final int SLOWER_TIMES = 10;
    /// An outage of the store lasts so many times as long as other faults, because brokers ask it less often.
    private static final int LASTS_TIMES = 2;

    private final Stage stage;
    private final Cluster cluster;
    private final ReplicaLedger replicas;
    private final StoredObjects objects = new StoredObjects();
    private final List<SimObjectStore> stores = new ArrayList<>();

    RemoteStorage(Stage stage, Cluster cluster, ReplicaLedger replicas) {
        this.stage = stage;
        this.cluster = cluster;
        this.replicas = replicas;
        long seed = stage.plan().seed();
        long delayNanos = DELAY_NANOS_MIN << new Chance(seed, "object store", 0).below(7);
        for (Machine each : cluster.brokers()) {
            var chance = new Chance(seed, "object store", each.id());
            stores.add(new SimObjectStore(objects, stage.reached(), chance, delayNanos));
            each.host().use(stores.getLast());
        }
    }

    /// The settings of a tiered topic whose segments soon leave the disk. It may be compacted as well.
    static List<CreateTopicsRequest.Config> topicConfigs(Chance chance) {
        int localMs = 250 << chance.below(3);
        return List.of(
                new CreateTopicsRequest.Config("remote.storage.enable", "true"),
                new CreateTopicsRequest.Config("moldau.remote.compact", "true"),
                new CreateTopicsRequest.Config("local.retention.ms", "" + localMs),
                new CreateTopicsRequest.Config("remote.copy.lag.ms", "" + chance.below(2) * localMs));
    }

    /// Lets a fault happen to the store as one broker reaches it, or as all do.
    void happen(Fault fault, Aftermath aftermath) {
        int one = (fault.victim() >> 1) % stores.size();
        long lastsNanos = Math.min(LASTS_TIMES * fault.lastsNanos(), aftermath.untilHealedNanos());
        for (SimObjectStore each : fault.victim() % 2 == 0 ? stores : stores.subList(one, one + 1)) {
            switch (fault.kind()) {
                case FAIL_STORE -> {
                    SimObjectStore.Outage[] outages = SimObjectStore.Outage.values();
                    each.fail(outages[1 + fault.other() % (outages.length - 1)]);
                    aftermath.later(lastsNanos, () -> each.fail(SimObjectStore.Outage.NONE));
                }
                case STALL_STORE -> each.stallUntil(stage.universe().nowNanos() + lastsNanos);
                case SLOW_STORE -> {
                    each.slowDown(SLOWER_TIMES);
                    aftermath.later(lastsNanos, () -> each.slowDown(1));
                }
                default -> throw new AssertionError(fault.kind());
            }
        }
    }

    void heal() {
        for (SimObjectStore each : stores) {
            each.fail(SimObjectStore.Outage.NONE);
            each.slowDown(1);
        }
    }

    /// Names what is still to be copied or deleted; empty if nothing is.
    String whatIsMissing(ClusterImage image) {
        var folders = new HashSet<String>();
        for (var entry : image.topics()) folders.add(entry.getValue().name() + '-' + entry.getValue().id());
        for (KeptTopic each : KeptTopics.all(image)) folders.add(each.name() + '-' + each.id());
        for (String key : objects.keys()) {
            boolean isLeftOver = !folders.contains(key.substring(0, key.indexOf('/'))) && !objects.isLate(key);
            if (isLeftOver) return "I72: the topic of " + key + " is deleted, and the object is not";
        }
        return whatIsUncopied(image);
    }

    private String whatIsUncopied(ClusterImage image) {
        for (var entry : image.topics()) {
            TopicImage topic = entry.getValue();
            for (int i = 0; i < topic.partitionCount(); i++) {
                if (!topic.partition(i).hasLeader()) return topic.name() + "-" + i + " has no leader";
                Machine leader = cluster.machine(topic.partition(i).leader());
                Partition held = replicas.held(leader.host(), new LogId(topic.id(), i));
                if (held == null || !held.isLeader()) return leader + " does not lead " + topic.name() + "-" + i;
                if (!held.log().settings().tiering().isOn()) continue;
                int waiting = leader.look(() -> held.log().tier().uncopied(false).segments());
                if (waiting > 0) return "I72: " + waiting + " closed segments of " + held + " are not copied";
            }
        }
        return "";
    }
}
