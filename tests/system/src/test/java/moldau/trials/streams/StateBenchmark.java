package moldau.trials.streams;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.engine.producer.Murmur2;
import moldau.streams.engine.group.GroupInstances;
import moldau.streams.processor.TaskId;
import moldau.trials.kit.JavaCommand;
import moldau.trials.kit.NodeProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// How long large state keeps an application waiting, under load: after a crash, on a new machine, in a deployment.
/// `.ci/benchmarks deployment` runs it, and docs/internals/profiles.md has the other command. The state is made by
/// writing its changelog.
class StateBenchmark {
    private static final long KEYS = Long.getLong("keys", 200_000);
    private static final int VALUE_BYTES = Integer.getInteger("value.bytes", 16);
    private static final int PARTITIONS = Integer.getInteger("partitions", 1);
    private static final int PER_SECOND = Integer.getInteger("rate", 2_000);
    private static final String GUARANTEE = System.getProperty("guarantee", "exactly_once_v2");
    private static final boolean HAS_PEER = Boolean.parseBoolean(System.getProperty("kafka", "true"));
    private static final String APPLICATION = "large";
    private static final Pattern NEEDED = Pattern.compile(
            "classes$|moldau-|rocksdbjni|slf4j-api|logback|kafka-(streams|clients)|jackson-(core|databind|annot)|lz4"
                    + "|zstd|snappy|aircompressor");
    /// For which brokers have a new group wait unless told otherwise. It is no part of a replay.
    private static final long NEW_GROUP_MS = 3_000;
    private static final long WORK_MS = Long.getLong("work.ms", 3_000);
    /// Of each instance in a deployment, as `key=value,key=value`.
    private static final String SETTINGS = System.getProperty("settings", "");
    /// An instance that has just started compiles and compacts, which takes the cores that it shares with the new one.
    private static final long SETTLE_MS = 15_000;
    private static final long PATIENCE_MS = 600_000;

    @TempDir
    Path home;

    private final List<Process> processes = new CopyOnWriteArrayList<>();
    private NodeProcess node;
    private Lab lab;
    private SteadyLoad load;

    private record Started(Process process, Path log, long atMs) {}

    private void prepare() throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> processes.forEach(Process::destroyForcibly)));
        node = NodeProcess.in(Files.createDirectories(home.resolve("node")))
                .start("log.cleaner.enable=false", "transaction.state.log.num.partitions=3",
                        "group.initial.rebalance.delay.ms=" + NEW_GROUP_MS);
        lab = Lab.on(node, home);
        lab.create("in", PARTITIONS);
        lab.create("out", PARTITIONS);
        String changelog = APPLICATION + "-" + LargeStateProcess.STORE + "-changelog";
        lab.admin().topics().create(
                new TopicSpec(changelog, PARTITIONS, (short) 1, Map.of("cleanup.policy", "compact")), false);
        // Large values are zeros, which spares the node's disk; a store keeps them as they are.
        try (Producer producer = Producer.open(Map.of("bootstrap.servers", lab.address(), "batch.size", "500000",
                "linger.ms", "50", "compression.type", VALUE_BYTES > 200 ? "lz4" : "none"))) {
            byte[] value = new byte[VALUE_BYTES];
            for (long i = 0; i < KEYS; i++) {
                byte[] key = SteadyLoad.key(i);
                producer.send(new Event(changelog, Murmur2.partition(key, PARTITIONS), Event.NOW, key, value,
                        List.of()));
            }
        }
        load = new SteadyLoad(lab.address(), PARTITIONS, KEYS, PER_SECOND);
        say("%,d keys with values of %d bytes in %d partitions, %s, %,d records a second", KEYS, VALUE_BYTES,
                PARTITIONS, GUARANTEE, PER_SECOND);
    }

    @AfterEach
    void stop() throws Exception {
        for (Process each : processes) each.destroyForcibly().waitFor();
        if (load != null) load.close();
        if (lab != null) lab.close();
        if (node != null) node.close();
    }

    @Test
    void crashAndNewMachine() throws Exception {
        prepare();
        Started first = start("moldau", "one", PARTITIONS);
        long replayMs = untilReady(first) - NEW_GROUP_MS;
        say("replay: %s after start(), %,d MB on disk", seconds(replayMs), megabytes("one"));
        untilFlowing(first);

        Started second = crash(first, "Moldau", "moldau");
        Thread.sleep(SETTLE_MS);
        Started fresh = start("moldau", "two", PARTITIONS);
        long copyMs = untilReady(fresh);
        say("copy to a new instance: %s after start(), %.2f of the replay", seconds(copyMs),
                (double) copyMs / replayMs);
        end(fresh);
        end(second);
        if (!HAS_PEER) return;

        // As a static member it does not wait for its former self, which would add session.timeout.ms.
        String member = "group.instance.id=one";
        String apart = "enable.transactional.statestores=true";
        Started apaches = start("kafka", "one", 0, member, apart);
        untilFlowing(apaches);
        end(crash(apaches, "Kafka Streams with " + apart, "kafka", member, apart));
        apaches = start("kafka", "one", 0, member);
        untilFlowing(apaches);
        crash(apaches, "Kafka Streams", "kafka", member);
    }

    private Started crash(Started running, String name, String library, String... settings) throws Exception {
        Thread.sleep(WORK_MS);
        running.process.destroyForcibly().waitFor();
        // Results that were committed before the kill arrive meanwhile.
        Thread.sleep(1_000);
        Started again = start(library, "one", 0, settings);
        say("kill -9, %s: results again %s after the start of the process", name, seconds(untilFlowing(again)));
        return again;
    }

    @Test
    void deployment() throws Exception {
        prepare();
        List<Started> instances = new ArrayList<>();
        for (int i = 0; i < 3; i++) instances.add(deployed(i));
        untilFlowing(instances.getLast());
        untilEven();
        say("%,d, %,d and %,d MB on disk", megabytes("0"), megabytes("1"), megabytes("2"));
        load.takeLongestPauseMs();
        for (int i = 0; i < 3; i++) {
            long sinceMs = SteadyLoad.nowMs();
            end(instances.get(i));
            long closedMs = SteadyLoad.nowMs();
            instances.set(i, deployed(i));
            untilEven();
            say("instance %d: closed in %s, has its tasks back %s later; longest pause of a partition %s", i,
                    seconds(closedMs - sinceMs), seconds(SteadyLoad.nowMs() - closedMs),
                            seconds(load.takeLongestPauseMs()));
        }
        kill(instances.getFirst());
    }

    /// The group notices after `session.timeout.ms`, and the others then restore its tasks from the changelog.
    private void kill(Started instance) throws InterruptedException {
        Set<Integer> others = members().stream().filter(each -> !each.endpoint().equals(endpoint(0)))
                .flatMap(each -> each.active().keySet().stream()).map(TaskId::partition).collect(Collectors.toSet());
        load.takeLongestPauseMs();
        instance.process.destroyForcibly().waitFor();
        long sinceMs = SteadyLoad.nowMs();
        until(() -> load.hasFlowedSince(sinceMs + 5_000));
        say("kill -9: its partitions have results again after %s; longest pause of the other %d partitions %s",
                seconds(SteadyLoad.nowMs() - sinceMs), others.size(),
                seconds(load.takeLongestPauseMs(others::contains)));
    }

    private List<GroupInstances.Process> members() {
        return GroupInstances.of(lab.admin().groups().participants(APPLICATION).all()).processes();
    }

    private Started deployed(int number) throws IOException {
        // What an instance had for another is deleted soon, for the sake of the disk.
        String settings = "application.server=" + endpoint(number) + ",num.standby.replicas=0,"
                + "state.cleanup.delay.ms=5000,moldau.snapshot.bytes.per.second=" + (256 << 20) + "," + SETTINGS;
        return start("moldau", "" + number, 0, settings.split(","));
    }

    /// It only names the instance in its group: nobody connects to it.
    private static String endpoint(int number) {
        return "127.0.0.1:" + (number + 1);
    }

    private void untilEven() throws InterruptedException {
        until(() -> {
            var all = members();
            return all.size() == 3 && all.stream().allMatch(each -> each.active().size() == PARTITIONS / 3);
        });
        long sinceMs = SteadyLoad.nowMs();
        until(() -> load.hasFlowedSince(sinceMs + 500));
    }

    /// @param tasks how many it is to tell of until their state is there
    private Started start(String library, String instance, int tasks, String... settings) throws IOException {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-Xmx1G",
                "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED", "-Dtasks=" + tasks,
                        "-Djava.io.tmpdir=" + home,
                "-cp", classPath(), LargeStateProcess.class.getName(), library,
                "application.id=" + APPLICATION, "bootstrap.servers=" + lab.address(),
                "state.dir=" + home.resolve(instance), "processing.guarantee=" + GUARANTEE, "num.standby.replicas=1",
                "moldau.snapshot.port=0", "moldau.snapshot.host=127.0.0.1", "moldau.snapshot.bytes.per.second=-1"));
        command.addAll(List.of(settings));
        Path log = Files.createDirectories(Path.of("target", "state-benchmark")).resolve(processes.size() + ".log");
        long atMs = SteadyLoad.nowMs();
        processes.add(new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start());
        return new Started(processes.getLast(), log, atMs);
    }

    /// What a program has, rather than the hundreds of jars of these tests, each of which a start would open.
    private static String classPath() {
        return Stream.of(JavaCommand.classPath().split(File.pathSeparator)).filter(NEEDED.asPredicate())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static void end(Started instance) throws InterruptedException {
        instance.process.destroy();
        instance.process.waitFor();
    }

    private long untilFlowing(Started instance) throws InterruptedException {
        until(() -> isAlive(instance) && load.hasFlowedSince(instance.atMs));
        return SteadyLoad.nowMs() - instance.atMs;
    }

    private long untilReady(Started instance) throws InterruptedException {
        String all = LargeStateProcess.READY + PARTITIONS + " ";
        until(() -> isAlive(instance) && lines(instance).anyMatch(each -> each.startsWith(all)));
        return lines(instance).filter(each -> each.startsWith(all))
                .mapToLong(each -> Long.parseLong(each.substring(all.length()))).findFirst().orElseThrow();
    }

    private static boolean isAlive(Started instance) {
        if (instance.process.isAlive()) return true;
        throw new AssertionError("An instance has ended: see " + instance.log.toAbsolutePath());
    }

    private static Stream<String> lines(Started instance) {
        try {
            return Files.readAllLines(instance.log).stream();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void until(BooleanSupplier isSo) throws InterruptedException {
        long untilMs = SteadyLoad.nowMs() + PATIENCE_MS;
        while (!isSo.getAsBoolean()) {
            if (SteadyLoad.nowMs() > untilMs) throw new AssertionError("Nothing has come of it in " + PATIENCE_MS
                    + " ms");
            Thread.sleep(50);
        }
    }

    private long megabytes(String instance) {
        return size(home.resolve(instance).toFile()) / 1_000_000;
    }

    /// Files come and go meanwhile.
    static long size(File file) {
        File[] inside = file.listFiles();
        return inside == null ? file.length() : Stream.of(inside).mapToLong(StateBenchmark::size).sum();
    }

    private static String seconds(long ms) {
        return String.format(Locale.ROOT, "%.1f s", ms / 1_000.0);
    }

    private static void say(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }
}
