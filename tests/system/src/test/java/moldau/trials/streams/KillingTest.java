package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.engine.admin.Participants;
import moldau.streams.engine.group.GroupInstances;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three instances under load, of which one after another is killed: nothing is lost, and copies on
/// standby take over without reading their changelogs again.
///
/// `-Dstreams.kills=10` kills more of them.
@Tag("long")
@Tag("slow")
@Tag("libraries")
class KillingTest {
    private static final int KILLS = Integer.getInteger("streams.kills", 2);
    private static final int KEYS = 50;
    private static final int TASKS = 6;
    /// Written before the first is killed, so that a whole restore could be told from the rest of one.
    private static final int BEFORE = 200 * KEYS;

    /// Between rounds of the load: about 2,500 records a second.
    private static final long PAUSE_NANOS = 20_000_000;

    @TempDir
    Path home;

    private final Map<String, Integer> written = new ConcurrentHashMap<>();
    private final Map<String, Integer> counted = new ConcurrentHashMap<>();
    private final Process[] processes = new Process[3];
    private final Path[] logs = new Path[processes.length];
    private Set<String> members = Set.of();
    private volatile boolean isDone;
    private int starts;

    @Test
    void nothingIsLostWhileOneAfterAnotherIsKilled() throws Exception {
        try (Lab lab = Lab.ours(home);
                Consumer results = Consumer.open(Map.of("bootstrap.servers", lab.address()))) {
            lab.create("in", TASKS);
            lab.create("out", 1);
            results.assign(results.partitions("out"));
            results.seekToBeginning(results.partitions("out"));
            for (int i = 0; i < processes.length; i++) start(lab, i);
            for (int i = 0; i < BEFORE / KEYS; i += 20) write(lab, 20);
            untilCounted(results, Map.copyOf(written));
            Thread load = Thread.ofPlatform().start(() -> {
                while (!isDone) {
                    write(lab, 1);
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            });
            for (int kill = 0; kill < KILLS; kill++) {
                int victim = kill % processes.length;
                Lab.until("copied", () -> isCopied(lab));
                long restoredBefore = restored();
                processes[victim].destroyForcibly().waitFor();
                write(lab, 1);
                untilCounted(results, Map.copyOf(written));
                long restored = restored() - restoredBefore;
                int ofTask = written.get("k0") * KEYS / TASKS;
                assertTrue(restored < ofTask / 2, restored + " records were read again, of " + ofTask + " for a task");
                start(lab, victim);
            }
            isDone = true;
            load.join();
            untilCounted(results, Map.copyOf(written));
            // What was read again counts again; a state that was restored over itself would count double.
            counted.forEach((key, count) -> assertTrue(count < written.get(key) * 3 / 2, key + " " + count));
        } finally {
            isDone = true;
            for (Process each : processes) if (each != null) each.destroyForcibly().waitFor();
        }
    }

    /// Whether every task runs, and another instance has its state. The group takes one that was killed for
    /// alive until its session ends, or until it is back.
    private boolean isCopied(Lab lab) {
        Participants group = lab.admin().groups().participants("killed");
        Set<String> now = new HashSet<>();
        for (Participants.Participant each : group.all()) now.add(each.clientId());
        boolean isNew = group.state().equals("Stable") && now.size() == processes.length && !now.equals(members);
        if (!isNew || GroupInstances.of(group.all()).tasks().size() < TASKS) return false;
        long ready = 0;
        for (Path each : logs) ready += last(each, CountingProcess.READY);
        if (ready < 2 * TASKS) return false;
        members = now;
        return true;
    }

    private static long last(Path log, String what) {
        return numbers(log, what).reduce(0, (_, later) -> later);
    }

    private static LongStream numbers(Path log, String what) {
        try {
            return Files.readAllLines(log).stream().filter(line -> line.startsWith(what))
                    .mapToLong(line -> Long.parseLong(line.substring(what.length())));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void start(Lab lab, int number) throws IOException {
        Properties settings = lab.settings("killed", "" + number);
        settings.put("num.standby.replicas", "1");
        // Else an instance without the state may have a task at once, since there is so little of it.
        settings.put("acceptable.recovery.lag", "500");
        logs[number] = home.resolve("log-" + number + "-" + starts++);
        processes[number] = CountingProcess.start(settings, logs[number]);
    }

    private synchronized void write(Lab lab, int rounds) {
        String[] records = new String[rounds * KEYS];
        for (int i = 0; i < records.length; i++) records[i] = "k" + i % KEYS + "=x";
        lab.write("in", records);
        for (int i = 0; i < KEYS; i++) written.merge("k" + i, rounds, Integer::sum);
    }

    private void untilCounted(Consumer results, Map<String, Integer> wanted) throws InterruptedException {
        Lab.until("counted", () -> {
            for (Received each : results.poll(Duration.ofMillis(20))) {
                counted.merge(Lab.text(each.key()), Integer.parseInt(Lab.text(each.value())), Math::max);
            }
            return wanted.entrySet().stream()
                    .allMatch(each -> counted.getOrDefault(each.getKey(), 0) >= each.getValue());
        });
    }

    /// Records that running tasks had to wait for, by what all processes printed.
    private long restored() {
        try (var all = Files.newDirectoryStream(home, "log-*")) {
            long sum = 0;
            for (Path each : all) sum += numbers(each, CountingProcess.RESTORED).sum();
            return sum;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
