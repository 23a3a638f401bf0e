package moldau.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.client.net.Wait;
import moldau.replication.raft.ReplicaKey;
import moldau.replication.raft.Voter;
import moldau.replication.raft.VoterSet;
import moldau.wire.Uuid;

/// The nodes of a cluster on this machine, in one folder. Each is broker and voting controller; they
/// are made with the same cluster id and the same first voters, as `kafka-storage.sh format
/// --initial-controllers` does it.
public final class LocalCluster {
    public static final String FOLDER = "moldau-cluster";
    private static final String PREFIX = "node-";
    private static final int START_SECONDS_MAX = 60;
    private static final int STOP_SECONDS_MAX = 30;
    private static final short KRAFT_VERSION_MAX = 1;
    private static final String HOST = "127.0.0.1";

    private final Path folder;

    public LocalCluster(Path folder) {
        this.folder = folder;
    }

    public Path folder() {
        return folder;
    }

    /// In order of their ids; empty if there is no cluster in the folder.
    public List<LocalNode> nodes() {
        var found = new TreeMap<Integer, LocalNode>();
        try (Stream<Path> all = Files.list(folder)) {
            for (Path each : all.toList()) {
                String name = each.getFileName().toString();
                if (!name.matches(PREFIX + "\\d{1,4}")) continue;
                int id = Integer.parseInt(name.substring(PREFIX.length()));
                found.put(id, new LocalNode(id, each));
            }
        } catch (IOException e) {
            return List.of();
        }
        return List.copyOf(found.values());
    }

    /// @throws Failure if there is no such node
    public LocalNode node(int id) {
        for (LocalNode each : nodes()) if (each.id() == id) return each;
        throw Failure.of(Exit.NOT_FOUND, "M-2019 NO_SUCH_NODE", nodes().isEmpty()
                ? "there is no cluster in " + folder : "the cluster in " + folder + " has no node " + id)
                .hint("create one", "moldau cluster up -n 3")
                .hint("its nodes", "moldau cluster status");
    }

    /// Addresses of the nodes that run, or of all if none does.
    public String addresses() {
        var running = new ArrayList<String>();
        var all = new ArrayList<String>();
        for (LocalNode each : nodes()) {
            all.add(each.address());
            if (each.isReady()) running.add(each.address());
        }
        return String.join(",", running.isEmpty() ? all : running);
    }

    /// Writes settings and formats directories of so many nodes.
    ///
    /// @param port the first to try; each node takes two that are free
    public void make(int count, int port) {
        var ports = new ArrayList<Integer>();
        var voters = new ArrayList<Voter>();
        var controllers = new ArrayList<String>();
        for (int id = 1; id <= count; id++) {
            ports.add(NewNode.freePorts(HOST, ports.isEmpty() ? port : ports.getLast() + 2));
            String controller = HOST + ":" + (ports.getLast() + 1);
            controllers.add(controller);
            var listener = new Voter.Listener("CONTROLLER", new Endpoint(HOST, ports.getLast() + 1));
            voters.add(new Voter(new ReplicaKey(id, Uuid.parse(NewNode.randomId())), List.of(listener), (short) 0,
                    KRAFT_VERSION_MAX));
        }
        String cluster = NewNode.randomId();
        for (int id = 1; id <= count; id++) {
            new NewNode(folder.resolve(PREFIX + id), id, true, HOST, ports.get(id - 1), controllers)
                    .foundWith(cluster, new VoterSet(voters));
        }
    }

    /// Starts those of the nodes that do not run, together, and waits until clients can use each of the nodes.
    public void start(List<LocalNode> nodes) {
        var started = new TreeMap<Integer, ProcessHandle>();
        for (LocalNode each : nodes) {
            ProcessHandle running = each.process();
            started.put(each.id(), running != null ? running : each.start().toHandle());
        }
        Wait wait = newWait().upTo(TimeUnit.SECONDS.toMillis(START_SECONDS_MAX));
        for (LocalNode each : nodes) {
            while (!each.isReady()) {
                boolean isDead = !started.get(each.id()).isAlive();
                if (isDead || !wait.again()) throw notStarted(each, isDead);
            }
        }
    }

    private static Failure notStarted(LocalNode node, boolean isDead) {
        String words = node.lastWords();
        return Failure.of(Exit.FAILED, "M-2018 NODE_NOT_STARTED", "node " + node.id()
                + (isDead ? " ended" : " did not start within " + START_SECONDS_MAX + " s")
                + (words.isEmpty() ? "" : ":\n" + words))
                .hint("its log", node.log().toString())
                .hint("stop the others", "moldau cluster down");
    }

    /// Ends nodes in good order, together; by force those that take too long.
    ///
    /// @return ids of those that had to be forced
    public List<Integer> stop(List<LocalNode> nodes) {
        var processes = new TreeMap<Integer, ProcessHandle>();
        for (LocalNode each : nodes) {
            ProcessHandle process = each.process();
            if (process != null) processes.put(each.id(), process);
        }
        processes.values().forEach(Launcher::stop);
        newWait().upTo(TimeUnit.SECONDS.toMillis(STOP_SECONDS_MAX))
                .until(() -> processes.values().stream().noneMatch(ProcessHandle::isAlive));
        var forced = new ArrayList<Integer>();
        processes.forEach((id, process) -> {
            if (!process.isAlive()) return;
            Launcher.kill(process);
            forced.add(id);
        });
        return forced;
    }

    /// Begins a wait for a local process. Its pauses are short, because looking costs little.
    public static Wait newWait() {
        return Wait.inRealTime().every(20);
    }
}
