package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.fault.DiskFault;
import moldau.base.sim.SimDisk;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.broker.Node;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.SettingsRefused;
import moldau.broker.metadata.Directories;
import moldau.broker.metadata.DirectoryRefused;
import moldau.broker.metadata.Format;
import moldau.broker.metadata.MetaProperties;
import moldau.client.TopicPartition;
import moldau.log.KeptLog;
import moldau.log.SmallFile;
import moldau.replication.raft.VoterSet;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.trials.past.ClusterPast;
import moldau.wire.Uuid;

/// One machine of the cluster: a host, its disk, and the node that runs on it, life after life.
final class Machine implements Resident {
    static final String CLUSTER = "U2ltdWxhdGVkQ2x1c3Rlcg";
    private static final LogDir DIR = new LogDir("/data");
    private static final String FUTURE = "-future";
    /// As a supervisor would: a node that gave up is started again after this long.
    private static final long RESTART_NANOS = 1_000_000_000L;

    private final Universe universe;
    private final Stage stage;
    private final Reached reached;
    private final SimHost host;
    /// One for each life, in turn.
    private final List<NodeSettings> settings;
    private final List<Map<String, String>> texts;
    private final List<LogDir> dirs;
    private final int loops;
    private Node node;
    private int lives;
    private int ends;
    private int losses;
    /// How many lives had begun at the latest of its losses.
    private int livesAtLoss;
    private boolean hasLostFiles;
    private boolean wanted;
    private boolean staysAway;
    /// Of its latest life, and of the next one.
    private Disguise disguise = Disguise.NONE;
    private Disguise nextDisguise = Disguise.NONE;

    /// @param settings of its lives, in turn; they differ in addresses only
    Machine(Stage stage, SimHost host, List<Map<String, String>> settings, int disks, int loops) {
        this.universe = stage.universe();
        this.stage = stage;
        this.reached = stage.reached();
        this.host = host;
        this.dirs = dirs(disks);
        this.loops = loops;
        this.texts = settings;
        this.settings = settings.stream().map(Machine::read).toList();
    }

    static NodeSettings read(Map<String, String> settings) {
        return switch (NodeSettings.read(settings)) {
            case NodeSettings.Read.Good good -> good.node();
            case NodeSettings.Read.Bad bad -> throw new IllegalArgumentException(bad.message());
        };
    }

    /// Where something of a partition lies on this machine.
    record Home(SimDisk disk, Path directory) {}

    private static List<LogDir> dirs(int disks) {
        var all = new ArrayList<LogDir>();
        for (int i = 1; i <= disks; i++) all.add(i == 1 ? DIR : new LogDir(DIR.path() + i));
        return all;
    }

    /// `log.dirs` of a machine with so many disks.
    static String paths(int disks) {
        return String.join(",", dirs(disks).stream().map(LogDir::path).toList());
    }

    @Override
    public SimHost host() {
        return host;
    }

    int id() {
        return settings.getFirst().nodeId();
    }

    boolean isBroker() {
        return settings.getFirst().isBroker();
    }

    boolean isController() {
        return settings.getFirst().isController();
    }

    /// That of the metadata log.
    SimDisk disk() {
        return host.disk(DIR);
    }

    List<LogDir> dirs() {
        return dirs;
    }

    List<SimDisk> disks() {
        var all = new ArrayList<SimDisk>();
        for (LogDir each : dirs) all.add(host.disk(each));
        return all;
    }

    /// What `look` finds on its disks, whatever ails them: for who judges, not for the node.
    <R> R look(Supplier<R> look) {
        for (SimDisk each : disks()) each.ills().looksOn();
        try {
            return look.get();
        } finally {
            for (SimDisk each : disks()) each.ills().lookedOn();
        }
    }

    /// Where a partition's log lies. A copy that changes directories takes the place of a log whose
    /// directory has lost its name a moment ago; a log of another topic of that name, that nobody has
    /// deleted yet, is the last to be taken.
    ///
    /// @param topic null for any
    Home home(TopicPartition partition, Uuid topic) {
        String name = partition.toString();
        Path directory = Path.ROOT.child(name);
        Home other = null;
        // A broker that has not yet heard of an undelete still keeps the log under another name.
        var log = new moldau.log.TopicPartition(partition.topic(), partition.partition());
        Path kept = topic == null ? null : new KeptLog(topic, log).directory();
        for (LogDir dir : dirs) {
            if (kept == null || !host.disk(dir).exists(kept)) continue;
            // If a power failure took the topic id, the broker deletes that directory and copies the replica again.
            var home = new Home(host.disk(dir), kept);
            if (isOf(home, topic)) return home;
        }
        for (LogDir dir : dirs) {
            SimDisk disk = host.disk(dir);
            Home home = disk.exists(directory) ? new Home(disk, directory) : null;
            if (home != null && (dirs.size() == 1 || topic == null || isOf(home, topic))) return home;
            Home copy = dirs.size() == 1 ? null : copy(disk, name);
            if (copy != null && (topic == null || isOf(copy, topic))) other = copy;
            else if (other == null) other = home;
        }
        return other == null ? new Home(disk(), directory) : other;
    }

    /// Whether one of its disks has a log of the partition that names this topic.
    boolean hasLog(TopicPartition partition, Uuid topic) {
        return look(() -> isOf(home(partition, topic), topic));
    }

    private static boolean isOf(Home home, Uuid topic) {
        Path path = home.directory().child("partition.metadata");
        String text = SmallFile.text(home.disk(), path);
        return text != null && text.endsWith(topic.toString());
    }

    private static Home copy(SimDisk disk, String name) {
        for (Path each : disk.list(Path.ROOT)) {
            boolean copies = each.name().startsWith(name + '.') && each.name().endsWith(FUTURE);
            if (copies) return new Home(disk, each);
        }
        return null;
    }

    /// A number that differs when something on a disk does.
    long fingerprint() {
        long all = 0;
        for (SimDisk each : disks()) all = all * 31 + each.fingerprint();
        return all;
    }

    @Override
    public void start() {
        if (staysAway) return;
        wanted = true;
        if (disguise != nextDisguise) {
            disguise.takeOff();
            disguise = nextDisguise;
            disguise.putOn();
        }
        SimWorld world = host.boot(loops);
        try {
            format(world);
            node = Node.launch(world, settingsOf(lives++), "");
        } catch (DiskFault sick) {
            reached.saw("a node could not start");
            giveUp(world);
            return;
        } catch (DirectoryRefused refused) {
            if (!(refused.getCause() instanceof DiskFault)) throw refused;
            reached.saw("a node had no room to replay its journal");
            giveUp(world);
            return;
        } catch (SettingsRefused refused) {
            if (disguise == Disguise.NONE) throw refused;
            reached.saw("a node refused its file");
            giveUp(world);
            return;
        }
        node.broken().thenAccept(_ -> universe.after(0, () -> giveUp(world)));
        node.ready().whenComplete((_, failure) -> {
            String became = failure == null ? "became ready" : "was refused";
            reached.saw("a node " + became);
            stage.says(host.name() + ' ' + became);
            if (failure != null) universe.after(0, () -> giveUp(world));
        });
    }

    private NodeSettings settingsOf(int life) {
        if (disguise == Disguise.NONE) return settings.get(life % settings.size());
        var changed = new TreeMap<>(texts.get(life % texts.size()));
        changed.putAll(disguise.settings());
        return read(changed);
    }

    /// Whether a node would read its file if these settings were changed. It may still refuse to start with them.
    boolean accepts(Map<String, String> changes) {
        var changed = new TreeMap<>(texts.getFirst());
        changed.putAll(changes);
        if (!(NodeSettings.read(changed) instanceof NodeSettings.Read.Good(NodeSettings settings))) return false;
        try {
            SettingsRefused.unlessProtected(settings);
            return true;
        } catch (SettingsRefused _) {
            return false;
        }
    }

    /// Ends its node, and starts it again in another disguise.
    ///
    /// @param isClean whether the node is asked to stop, and not killed
    void restartAs(Disguise next, boolean isClean) {
        nextDisguise = next;
        if (isClean && isReady()) stop();
        else end();
        revive();
    }

    /// Of its latest life.
    Disguise disguise() {
        return disguise;
    }

    /// Its node, while it [#isReady].
    Node node() {
        return node;
    }

    /// The settings of its first life.
    Map<String, String> file() {
        return texts.getFirst();
    }

    /// Fills its disks before its first life.
    void inherit(ClusterPast past) {
        Profile.Shape shape = stage.profile().shape();
        past.writeTo(host.boot(loops), dirs, CLUSTER, id(), id() <= shape.votersAtFirst(),
                shape.isVoting() ? quorum() : Format.Quorum.None.FIXED);
        host.kill();
    }

    private void format(SimWorld world) {
        var directories = new Directories(world, dirs, DIR);
        if (directories.isUnformatted()) reached.saw("a node was formatted");
        else if (look(() -> disks().stream().allMatch(each -> each.exists(MetaProperties.FILE)))) return;
        // Without a checkpoint a controller begins with the newest features, which the seeds of other shapes rely on.
        Profile.Shape shape = stage.profile().shape();
        boolean hasCheckpoint = shape.isVoting() || (shape.isEverything() || shape.hasFocus()) && isController();
        new Format(world, new Format.Wish(CLUSTER, id(), hasCheckpoint, quorum(),
                stage.plan().release().bootstrap(), true)).run(directories);
    }

    private Format.Quorum quorum() {
        Profile.Shape shape = stage.profile().shape();
        boolean votes = shape.isVoting() && id() <= shape.votersAtFirst();
        return votes ? new Format.Quorum.Initial(Cluster.votersAtFirst(shape)) : Format.Quorum.None.ELSEWHERE;
    }

    /// The id of its directory of the metadata log; null if it has none yet.
    Uuid metadataDirectory() {
        MetaProperties found = look(() -> MetaProperties.read(disk()));
        return found == null ? null : found.directoryId();
    }

    /// The node cannot go on: its process ends, and another is tried.
    private void giveUp(SimWorld life) {
        if (host.life() != life || !life.isAlive()) return;
        reached.saw("a node gave up");
        host.kill();
        ended();
        universe.after(RESTART_NANOS, () -> {
            // Pages that a failed sync dropped would still be read: the machine must be started anew.
            if (wanted && !isUp() && !isFailingSync()) start();
        });
    }

    /// Asks the node to stop in good order; it is down then, if nothing else happens to it first.
    void stop() {
        SimWorld life = host.life();
        Node stopping = node;
        wanted = false;
        stopping.retire(() -> universe.after(0, () -> {
            if (host.life() != life || !life.isAlive()) return;
            stopping.letGo();
            host.kill();
            ended();
            reached.saw("a node stopped in good order");
            if (wanted) start();
        }));
    }

    /// As long as it is stopping it comes back when it has stopped.
    @Override
    public void revive() {
        wanted = true;
        if (!isUp()) start();
    }

    /// The machine loses its power, and with it what its disks had not synced, whatever ails them.
    void cutPower() {
        look(() -> {
            host.cutPower();
            return null;
        });
        forgets();
        ended();
    }

    /// Notes that it may have lost records just now, for the [Excuses].
    void forgets() {
        losses++;
        livesAtLoss = lives;
        hasLostFiles = false;
    }

    /// As [#forgets], by a loss of files. The broker may still take its last stop for a clean one.
    void losesFiles() {
        forgets();
        hasLostFiles = true;
    }

    /// Whether the latest of its losses was one of files.
    boolean hasLostFiles() {
        return hasLostFiles;
    }

    /// How often it [#forgets].
    int losses() {
        return losses;
    }

    /// Whether the broker's registration is that of a process which has started after the latest loss.
    boolean hasRegisteredSinceLoss(ClusterImage image) {
        return lives > livesAtLoss && isUp() && node != null && image.broker(id()) instanceof BrokerImage broker
                && broker.epoch() == node.brokerEpoch();
    }

    /// Ends its node, which nothing starts again before [#comeBack].
    void stayAway() {
        end();
        staysAway = true;
    }

    boolean staysAway() {
        return staysAway;
    }

    void comeBack() {
        staysAway = false;
        revive();
    }

    @Override
    public void ended() {
        node = null;
        ends++;
    }

    /// How often its node began or ended.
    int lives() {
        return lives + ends;
    }

    /// Whether the node of this life, not of an earlier one, serves.
    boolean isReady() {
        return isUp() && node != null && node.ready().isDone() && !node.ready().isCompletedExceptionally();
    }

    /// What the node knows of the cluster; null while it is down.
    ClusterImage image() {
        return isUp() && node != null ? node.image() : null;
    }

    /// The end of the metadata that [#image] is made of.
    long imageEnd() {
        return node.imageEnd();
    }

    /// The end of the metadata that its clients are shown.
    long appliedEnd() {
        return node.appliedEnd();
    }

    /// The epoch in which it leads the metadata quorum; -1 if it does not.
    int leadsQuorumIn() {
        return isUp() && node != null ? node.leadsQuorumIn() : -1;
    }

    /// Who votes on metadata, as the node knows; nobody while it is down.
    VoterSet voters() {
        return isUp() && node != null ? node.voters() : VoterSet.EMPTY;
    }

    /// Whether a disk drops what it is to sync.
    boolean isFailingSync() {
        for (SimDisk each : disks()) if (each.ills().isFailingSync()) return true;
        return false;
    }

    @Override
    public String toString() {
        return host.name();
    }
}
