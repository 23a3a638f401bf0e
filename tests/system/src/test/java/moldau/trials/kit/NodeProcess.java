package moldau.trials.kit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import moldau.base.LogDir;
import moldau.base.os.OsWorld;
import moldau.broker.config.NodeSettings;
import moldau.broker.metadata.Directories;
import moldau.broker.metadata.Format;
import moldau.server.NodeStorage;
import moldau.state.cluster.Bootstrap;
import moldau.state.cluster.Features;
import moldau.trials.past.ClusterPast;
import moldau.wire.ScramMechanism;
import moldau.wire.Uuid;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.UserScramCredentialRecord;

/// A node in a process of its own, ours or Apache Kafka's, on a directory that outlives it. The factories do not start
/// it. Its `home` holds its data, its settings and its output.
public final class NodeProcess implements AutoCloseable {
    private static final String HTTP_LISTENERS = "moldau.http.listeners=";

    /// Whose program it is.
    public enum Make { MOLDAU, APACHE }

    private Make make;
    private final Path home;
    private final TreeMap<String, String> settings;
    private final int port;
    private Format.Quorum quorum = Format.Quorum.None.FIXED;
    private short metadataVersion = Features.METADATA_LATEST;
    private final List<MetadataRecord> users = new ArrayList<>();
    private String clusterId = TestNode.CLUSTER;
    private Path installation;
    private final List<String> jvmOptions = new ArrayList<>();
    private final Map<String, String> environment = new TreeMap<>();
    private final List<String> wrapper = new ArrayList<>();
    private boolean isAlone;
    private boolean formatsItself;
    private int controllerPort;
    private String classPath;
    private Process process;
    private int starts;

    private NodeProcess(Make make, Path home, int port, Map<String, String> settings) {
        this.make = make;
        this.home = home;
        this.port = port;
        this.settings = new TreeMap<>(settings);
    }

    /// Returns a node of ours that is a whole cluster, on free ports. Each has a cluster id of its own.
    public static NodeProcess in(Path home) {
        int[] ports = {FreePort.next(), FreePort.next()};
        NodeProcess node = both(Make.MOLDAU, 1, ports, home, Format.Quorum.None.ELSEWHERE, Map.of(
                "controller.quorum.bootstrap.servers", "127.0.0.1:" + ports[1],
                "listener.security.protocol.map", "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
                "offsets.topic.num.partitions", "3",
                "offsets.topic.replication.factor", "1",
                "transaction.state.log.replication.factor", "1",
                "transaction.state.log.min.isr", "1",
                "share.coordinator.state.topic.replication.factor", "1",
                "share.coordinator.state.topic.min.isr", "1",
                // The records of tests are decades old, and retention must not take them while a slow machine works.
                "log.initial.task.delay.ms", "3600000"));
        node.isAlone = true;
        return node;
    }

    public static NodeProcess controller(Make make, int id, int port, Path home) {
        return new NodeProcess(make, home, port, Map.of(
                "node.id", "" + id,
                "process.roles", "controller",
                "listeners", "CONTROLLER://127.0.0.1:" + port,
                "controller.listener.names", "CONTROLLER",
                "listener.security.protocol.map", "CONTROLLER:PLAINTEXT",
                "controller.quorum.voters", id + "@127.0.0.1:" + port,
                "log.dirs", home.resolve("data").toString()));
    }

    public static NodeProcess broker(Make make, int id, String voters, Path home, Map<String, String> more) {
        int port = FreePort.next();
        var settings = new TreeMap<>(Map.of(
                "node.id", "" + id,
                "process.roles", "broker",
                "listeners", "PLAINTEXT://127.0.0.1:" + port,
                "controller.listener.names", "CONTROLLER",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "controller.quorum.voters", voters,
                "offsets.topic.num.partitions", "4",
                "group.initial.rebalance.delay.ms", "0",
                "log.dirs", home.resolve("data").toString()));
        settings.putAll(more);
        String listener = settings.get("listeners");
        int chosen = Integer.parseInt(listener.substring(listener.lastIndexOf(':') + 1));
        return new NodeProcess(make, home, chosen, settings);
    }

    /// Broker and controller in one.
    ///
    /// @param ports of the broker's listener and of the controller's
    /// @param more with `controller.quorum.voters` or `.bootstrap.servers`
    /// @param quorum as the directory is to be formatted
    public static NodeProcess both(Make make, int id, int[] ports, Path home, Format.Quorum quorum,
            Map<String, String> more) {
        var settings = new TreeMap<>(Map.of(
                "node.id", "" + id,
                "process.roles", "broker,controller",
                "listeners", "PLAINTEXT://127.0.0.1:" + ports[0] + ",CONTROLLER://127.0.0.1:" + ports[1],
                "controller.listener.names", "CONTROLLER",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "offsets.topic.num.partitions", "4",
                "group.initial.rebalance.delay.ms", "0",
                "log.dirs", home.resolve("data").toString()));
        settings.putAll(more);
        var node = new NodeProcess(make, home, ports[0], settings);
        node.quorum = quorum;
        node.controllerPort = ports[1];
        return node;
    }

    /// One more setting, from the next start on.
    public NodeProcess with(String key, String value) {
        settings.put(key, value);
        return this;
    }

    /// More options of its virtual machine, from the next start on.
    public NodeProcess withJvmOption(String... options) {
        jvmOptions.addAll(List.of(options));
        return this;
    }

    /// Its process may have no more files open than this.
    public NodeProcess withOpenFiles(int limit) {
        return within(List.of("bash", "-c", "ulimit -n " + limit + " && exec \"$@\"", "node"));
    }

    /// It is started by this command, which takes the node's own as its last words and becomes it.
    public NodeProcess within(List<String> command) {
        wrapper.addAll(command);
        return this;
    }

    /// Its first start has `--format`. That is for directories which only its own process can see.
    public NodeProcess formattingItself() {
        formatsItself = true;
        return this;
    }

    /// One more variable of its environment, from the next start on.
    public NodeProcess withEnvironment(String name, String value) {
        environment.put(name, value);
        return this;
    }

    /// From the next start on, the node has this class path instead of that of the tests.
    public NodeProcess onClassPath(String path) {
        classPath = path;
        return this;
    }

    /// From the next start on, the node is formatted and run by the scripts of this clone or package.
    public NodeProcess installedIn(Path directory) {
        installation = directory;
        return this;
    }

    /// The node belongs to another cluster than all other nodes.
    public NodeProcess inCluster(String id) {
        clusterId = id;
        return this;
    }

    /// Its cluster is made by an older release.
    ///
    /// @param release such as `3.6`
    public NodeProcess madeBy(String release) {
        metadataVersion = Features.metadataVersion(release);
        return this;
    }

    /// Its cluster knows a user from the beginning, as by `--add-scram`; told to each controller alike.
    public NodeProcess knowing(String user, String password) {
        ScramMechanism mechanism = ScramMechanism.SHA_512;
        byte[] salt = user.getBytes(StandardCharsets.UTF_8);
        byte[] salted = mechanism.salted(password, salt, ScramMechanism.ITERATIONS_MIN);
        users.add(UserScramCredentialRecord.DEFAULT.withName(user).withMechanism(mechanism.code()).withSalt(salt)
                .withStoredKey(mechanism.storedKey(salted)).withServerKey(mechanism.serverKey(salted))
                .withIterations(ScramMechanism.ITERATIONS_MIN));
        return this;
    }

    /// Fills its directories in place of formatting them.
    public void inherit(ClusterPast past) {
        try (var world = new OsWorld(OsWorld.Options.standard())) {
            past.writeTo(world, ((NodeSettings.Read.Good) NodeSettings.read(settings)).node(), clusterId);
        }
    }

    /// Starts, and waits until it says that it has.
    ///
    /// @param more lines of `server.properties` for this start only. If they name an HTTP listener, it is awaited too.
    public NodeProcess start(String... more) {
        launch(more);
        awaitStarted();
        for (String line : more) {
            if (!line.startsWith(HTTP_LISTENERS)) continue;
            URI address = URI.create(line.substring(HTTP_LISTENERS.length()));
            await("listen at " + address, () -> isListening(address.getHost(), address.getPort()));
        }
        return this;
    }

    /// Starts, without waiting: a voter alone cannot become ready.
    public void launch(String... more) {
        starts++;
        try {
            Path file = properties(more);
            if (!formatsItself) formatIfEmpty(file, more);
            var command = new ArrayList<>(wrapper);
            command.addAll(command(file));
            if (formatsItself && starts == 1) command.add("--format");
            var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log().toFile());
            builder.environment().putAll(environment);
            process = HaltWatch.watch(builder.start(), log());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes its `server.properties` with these further lines, which override its settings.
    public Path properties(String... more) throws IOException {
        var lines = new ArrayList<String>();
        settings.forEach((key, value) -> lines.add(key + "=" + value));
        lines.addAll(List.of(more));
        return Files.write(Files.createDirectories(home).resolve("server.properties"), lines);
    }

    public void awaitStarted() {
        // Apache's node writes nothing without a logging library, so its port has to tell.
        if (make == Make.APACHE) await("start", () -> isListening("127.0.0.1", port));
        else awaitLine("Kafka Server started");
    }

    /// Waits until the present life has said this.
    public void awaitLine(String line) {
        awaitLine(0, line);
    }

    /// As above, but ignores so many characters at the start of its [#text].
    public void awaitLine(int from, String line) {
        await("say: " + line, () -> text().indexOf(line, from) >= 0);
    }

    /// `-Dmoldau.launcher=./moldau` has ours started with the very flags that users get.
    private List<String> command(Path file) {
        if (classPath != null) {
            var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-Xmx400m", "-ea",
                    "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", classPath));
            command.addAll(jvmOptions);
            command.addAll(make == Make.APACHE ? List.of("kafka.Kafka", file.toString())
                    : List.of("moldau.cli.Main", "server", "start", "-c", file.toString()));
            return command;
        }
        if (make == Make.APACHE) return ApacheCommand.of("kafka.Kafka", file.toString());
        String launcher = installation == null ? System.getProperty("moldau.launcher", "")
                : installation.resolve("moldau").toString();
        return launcher.isEmpty() ? JavaCommand.server(jvmOptions, "server", "start", "-c", file.toString())
                : List.of(launcher, "server", "start", "-c", file.toString());
    }

    private void formatIfEmpty(Path file, String... more) {
        if (installation != null) formatByScript(file);
        else if (!isAlone) format();
        else if (make == Make.MOLDAU) formatAlone(more);
    }

    private void format() {
        NodeSettings read = ((NodeSettings.Read.Good) NodeSettings.read(settings)).node();
        try (var world = new OsWorld(OsWorld.Options.standard())) {
            var dir = new LogDir(read.metadataLogDir());
            var directories = new Directories(
                    world, read.logDirs().stream().map(LogDir::new).toList(), dir);
            if (!directories.isUnformatted()) return;
            var records = new ArrayList<>(Bootstrap.atFormat(metadataVersion));
            records.addAll(users);
            new Format(world, new Format.Wish(clusterId, read.nodeId(), read.isController(),
                    quorum, records, false))
                    .run(directories);
        }
    }

    /// Leaves bad settings for the node to report.
    private void formatAlone(String... more) {
        var all = new TreeMap<>(settings);
        for (String each : more) all.put(each.split("=", 2)[0], each.substring(each.indexOf('=') + 1));
        if (!(NodeSettings.read(all) instanceof NodeSettings.Read.Good(NodeSettings read))) return;
        if (Stream.concat(read.logDirs().stream(), Stream.of(read.metadataLogDir()))
                .anyMatch(each -> !Files.notExists(Path.of(each, "meta.properties")))) return;
        var storage = new NodeStorage(read);
        UUID id = UUID.randomUUID();
        storage.format(new Uuid(id.getMostSignificantBits() >>> 1, id.getLeastSignificantBits()).toString(),
                read.voters().isEmpty() ? storage.standalone() : Format.Quorum.None.FIXED,
                Bootstrap.atFormat(Features.METADATA_LATEST), false);
    }

    private void formatByScript(Path file) {
        if (Files.exists(home.resolve("data/meta.properties"))) return;
        tell(installation.resolve("bin/kafka-storage.sh").toString(), "format", "-t", clusterId, "-c", file.toString());
    }

    private void await(String what, Callable<Boolean> sign) {
        Await.until(() -> "the node to " + what + "\n" + text(), () -> {
            if (sign.call()) return true;
            if (!process.isAlive()) throw new AssertionError("the node did not " + what + "\n" + text());
            return false;
        });
    }

    private static boolean isListening(String host, int port) throws IOException {
        try (var socket = new Socket(host, port)) {
            return socket.isConnected();
        } catch (ConnectException notYet) {
            return false;
        }
    }

    public Make make() {
        return make;
    }

    public int id() {
        return Integer.parseInt(settings.get("node.id"));
    }

    public String bootstrap() {
        return "127.0.0.1:" + port;
    }

    public int port() {
        return port;
    }

    /// Returns the port of the controller of a node that has both roles.
    public int controllerPort() {
        return controllerPort;
    }

    public Path data() {
        return home.resolve("data");
    }

    /// Returns all that the present life has said.
    public String text() {
        try {
            return new String(Files.readAllBytes(log()), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the lines of the present life that tell of a bug.
    public List<String> latestErrors() {
        return text().lines().filter(line -> line.contains("] ERROR ")).toList();
    }

    /// Output of the present life.
    public Path log() {
        return home.resolve("node-" + starts + ".log");
    }

    /// Lines of all lives that tell of a bug.
    public List<String> errors() {
        var errors = new ArrayList<String>();
        try {
            for (int life = 1; life <= starts; life++) {
                for (String line : Files.readAllLines(home.resolve("node-" + life + ".log"))) {
                    if (line.contains(" ERROR ") || line.contains("AssertionError")) errors.add(line);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return errors;
    }

    /// The next start is that of another program, on the same directories.
    public void become(Make next) {
        make = next;
    }

    /// Asks it to end in good order and waits.
    public void stop() {
        end(process::destroy);
    }

    /// Stops its threads where they are, as a long pause of its machine does, until [#thaw].
    public void freeze() {
        signal("STOP");
    }

    public void thaw() {
        signal("CONT");
    }

    /// From now on each write of its process to a file fails (EFBIG), those of its own log, too.
    public void failWrites() {
        tell("prlimit", "--pid", "" + process.pid(), "--fsize=0");
    }

    private void signal(String name) {
        tell("kill", "-" + name, "" + process.pid());
    }

    private static void tell(String... command) {
        try {
            int exit = new ProcessBuilder(command).start().waitFor();
            if (exit != 0) throw new AssertionError(String.join(" ", command) + " ended with " + exit);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    public long pid() {
        return process.pid();
    }

    public Process process() {
        return process;
    }

    public boolean isRunning() {
        return process != null && process.isAlive();
    }

    /// Ends it at once, as `kill -9` does.
    public void kill() {
        end(process::destroyForcibly);
    }

    private void end(Runnable how) {
        how.run();
        try {
            if (!process.waitFor(60, TimeUnit.SECONDS)) throw new AssertionError("the node does not end");
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        if (process != null && process.isAlive()) kill();
    }
}
