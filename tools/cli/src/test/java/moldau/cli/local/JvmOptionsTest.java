package moldau.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What `bin/memory.sh` chooses, on machines whose `/proc` and `/sys` are files of this test.
class JvmOptionsTest {
    private static final Path SCRIPT = Path.of("../../bin/memory.sh").toAbsolutePath();
    private static final String JAVA = System.getProperty("java.home") + "/bin/java";
    private static final String PRINT = "echo \"${args[*]}\"";

    @TempDir
    Path root;

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text + "\n");
    }

    /// Chooses the options on a machine of 64 GB and 32 cores, then runs `command`, which has to succeed.
    private String run(String role, Map<String, String> variables, String command) throws Exception {
        write("proc/meminfo", "MemTotal:       67108864 kB");
        var builder = new ProcessBuilder("bash", "-euc", "say() { echo \"$*\"; }; nproc() { echo 32; }; args=(); . '"
                + SCRIPT + "'; jvm_options; " + command).directory(root.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("KAFKA_") || name.contains("JAVA_"));
        builder.environment().putAll(Map.of("MOLDAU_ROLE", role, "MOLDAU_SYSTEM_ROOT", root.toString()));
        builder.environment().putAll(variables);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes());
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    private void assertChosen(String expected, Map<String, String> variables) throws Exception {
        List<String> options = List.of(run("server", variables, PRINT).strip().split(" "));
        assertTrue(options.containsAll(List.of(expected.split(" "))), options.toString());
    }

    @ParameterizedTest
    @CsvSource({
        "268435456,   max 100000,    -Xmx79m -XX:MaxDirectMemorySize=43m -XX:+UseSerialGC",
        "1073741824,  max 100000,    -Xmx501m -XX:MaxDirectMemorySize=274m -XX:+UseSerialGC",
        "17179869184, 150000 100000, -Xmx4096m -XX:MaxDirectMemorySize=2048m -XX:+UseSerialGC",
        "17179869184, 800000 100000, -Xmx4096m -XX:MaxDirectMemorySize=2048m -XX:+UseG1GC",
        "max,         max 100000,    -Xmx8192m -XX:MaxDirectMemorySize=4096m -XX:+UseG1GC -Xms32m"})
    void aNodeFollowsTheLimitsOfItsCgroupAndItsParents(String memory, String cpu, String expected) throws Exception {
        write("proc/self/cgroup", "0::/pods/broker");
        write("sys/fs/cgroup/pods/memory.max", memory);
        write("sys/fs/cgroup/pods/broker/memory.max", "max");
        write("sys/fs/cgroup/pods/broker/cpu.max", cpu);

        assertChosen(expected, Map.of());
    }

    @Test
    void aContainerOfCgroupV1SeesItsLimitsAtTheRoot() throws Exception {
        write("proc/self/cgroup", "4:memory:/docker/abc\n3:cpu,cpuacct:/docker/abc");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "4294967296");
        write("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us", "100000");
        write("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_period_us", "100000");

        assertChosen("-Xmx1024m -XX:MaxDirectMemorySize=512m -XX:+UseSerialGC", Map.of());
    }

    @Test
    void onlyASmallContainerGetsTwoCompilersAndTwoMallocPools() throws Exception {
        String command = PRINT + "; echo \"pools=${MALLOC_ARENA_MAX:-}\"";
        String small = run("server", Map.of("KAFKA_OPTS", "-XX:MaxRAM=256m", "MALLOC_ARENA_MAX", ""), command);
        String large = run("server", Map.of("MALLOC_ARENA_MAX", ""), command);

        for (String each : List.of("-XX:CICompilerCount=2", "MemLimit", "pools=2")) {
            assertTrue(small.contains(each), small);
            assertFalse(large.contains(each), large);
        }
    }

    @Test
    void aNodeGetsOneMallocPoolPerCoreUnlessTheUserSetsTheNumber() throws Exception {
        String command = PRINT + "; echo \"pools=$(printenv MALLOC_ARENA_MAX).\"";
        String cores = "-XX:ActiveProcessorCount=6";
        String chosen = run("server", Map.of("KAFKA_OPTS", cores, "MALLOC_ARENA_MAX", ""), command);
        String given = run("server", Map.of("KAFKA_OPTS", cores, "MALLOC_ARENA_MAX", "48"), command);

        assertTrue(chosen.contains("pools=6."), chosen);
        assertTrue(given.contains("pools=48."), given);
    }

    @Test
    void directMemoryIsWhatTheUsersHeapLeaves() throws Exception {
        assertChosen("-Xmx256m -XX:MaxDirectMemorySize=96m", Map.of("KAFKA_HEAP_OPTS", "-Xmx256m -XX:MaxRAM=512m"));
    }

    /// The command line would win over this variable.
    @Test
    void limitsInTheJvmsOwnVariableAreLeftAlone() throws Exception {
        String chosen = run("server", Map.of("JAVA_TOOL_OPTIONS", "-Xmx300m -XX:MaxDirectMemorySize=70m"), PRINT);

        assertFalse(chosen.contains("-Xmx") || chosen.contains("MaxDirectMemorySize"), chosen);
    }

    @Test
    void aStarInAnOptionMatchesNoFile() throws Exception {
        write("-Xlog:gc.txt", "");

        assertFalse(run("server", Map.of("KAFKA_GC_LOG_OPTS", "-Xlog:gc*"), PRINT).contains("gc.txt"));
    }

    /// Only some caches cause a warning, so the JVM is asked what it would log. It then fails for lack of jars.
    @Test
    void noWarningAboutTheAotCacheReachesTheOutputOfACommand() throws Exception {
        write("moldau-server-" + Runtime.version() + ".aot", "");
        var variables = Map.of("MOLDAU_LIB", root.toString(), "JAVA_HOME", System.getProperty("java.home"),
                "KAFKA_OPTS", "-Xlog:logging=info");

        String output = run("tool", variables, "! '" + SCRIPT.resolveSibling("kafka-storage.sh") + "' random-uuid");

        assertTrue(output.lines().anyMatch(line -> line.contains("stdout") && line.contains("aot*=off")), output);
    }

    /// Java 25 does not notice that itself, and would run the classes of the jar that has been replaced.
    @Test
    void aCacheThatIsOlderThanAJarIsNotUsed() throws Exception {
        String cache = "moldau-tool-" + Runtime.version() + ".aot";
        write(cache, "");
        write("moldau-client.jar", "");
        var variables = Map.of("MOLDAU_LIB", root.toString(), "JAVA_HOME", System.getProperty("java.home"));
        String find = ". '" + SCRIPT.resolveSibling("launch.sh") + "'; find_jdk; find_lib; find_cache; echo \"$CACHE\"";

        Files.setLastModifiedTime(root.resolve("moldau-client.jar"), FileTime.fromMillis(0));
        assertEquals(root.resolve(cache).toString(), run("tool", variables, find).strip());
        Files.setLastModifiedTime(root.resolve("moldau-client.jar"), FileTime.from(Instant.now()));
        Files.setLastModifiedTime(root.resolve(cache), FileTime.fromMillis(0));
        assertEquals("", run("tool", variables, find).strip());
    }

    @ParameterizedTest
    @CsvSource({
        "KAFKA_HEAP_OPTS,            -Xmx256m -XX:+UseG1GC -XX:MaxGCPauseMillis=20",
        "KAFKA_HEAP_OPTS,            -Xms9g",
        "KAFKA_HEAP_OPTS,            -XX:MaxRAMPercentage=12.5 -XX:InitialRAMPercentage=1",
        "KAFKA_OPTS,                 -XX:+UseParallelGC -Djava.security.manager=allow",
        "KAFKA_JVM_PERFORMANCE_OPTS, -server -XX:G1HeapRegionSize=16M -XX:-UseBiasedLocking -XX:MaxRAMFraction=2",
        "JAVA_TOOL_OPTIONS,          -XX:+UseZGC -Xmx200m -XX:+UseBiasedLocking",
        "JDK_JAVA_OPTIONS,           -XX:+UseParallelGC"})
    void optionsThatStartApacheKafkaStartANodeAndATool(String variable, String options) throws Exception {
        for (String role : List.of("server", "tool")) {
            String output = run(role, Map.of(variable, options), "'" + JAVA + "' \"${args[@]}\" -version");

            assertTrue(output.contains("Runtime Environment"), output);
        }
    }
}
