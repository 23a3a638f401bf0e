package moldau.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.base.os.FileTree;
import moldau.cli.Said;
import moldau.cli.doctor.CheckResult.Status;
import moldau.server.Server;
import moldau.wire.message.DescribeLogDirsResponse;
import org.junit.jupiter.api.Test;

class DiskCheckTest {
    private static final DescribeLogDirsResponse.LogDir DATA =
            DescribeLogDirsResponse.LogDir.DEFAULT.withLogDir("/data");

    private static void assertVerdict(Status status, String text, DescribeLogDirsResponse.LogDir directory) {
        CheckResult result = DiskCheck.judge("disk", directory);

        assertEquals(status, result.status());
        assertEquals(text, result.text());
    }

    @Test
    void anIdleDiskHasOnlyItsMeasurement() {
        assertVerdict(Status.OK, "A flush in /data takes 0.03 ms.", DATA.withProbeNanos(30_000));
    }

    @Test
    void aBusyDiskAlsoHasTheFlushesOfItsWrites() {
        assertVerdict(Status.OK, "A flush in /data takes 1.2 ms. In the last minute, the flushes of writes took 2.0 ms"
                + " (median) and 31 ms (99th percentile).",
                DATA.withProbeNanos(1_200_000).withFlushMedianNanos(2_000_000).withFlushP99Nanos(31_000_000));
    }

    @Test
    void aSlowDiskGetsAWarning() {
        assertVerdict(Status.WARNING, "A flush in /data takes 10 ms. That is slow, and each write with"
                + " moldau.durability=fsync waits for it.", DATA.withProbeNanos(10_000_000));
    }

    @Test
    void aDiskThatIsSlowOnlyUnderLoadGetsAWarning() {
        var loaded = DATA.withProbeNanos(1_000_000).withFlushMedianNanos(24_000_000).withFlushP99Nanos(90_000_000);

        assertEquals(Status.WARNING, DiskCheck.judge("disk", loaded).status());
    }

    @Test
    void aDiskThatWasNotMeasuredHasNoTime() {
        assertVerdict(Status.WARNING, "No flush was measured in /data: the disk is nearly full.",
                DATA.withProbeFailure("the disk is nearly full"));
    }

    @Test
    void anIdleBrokerOnTmpfsIsFoundOutAndKeepsNoFileOfTheProbe() throws IOException {
        Path memory = Path.of("/dev/shm");
        assumeTrue(Files.isWritable(memory) && Files.getFileStore(memory).type().equals("tmpfs"), "needs a tmpfs");
        Path data = Files.createTempDirectory(memory, "doctor");
        Path probe = data.resolve("moldau-probe");
        var settings = Map.of("log.dirs", data.toString(), "moldau.http.listeners", "",
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0");
        try {
            Server.startDevelopment(settings).close();
            Files.writeString(probe, "left by a crash");
            try (Server node = Server.startDevelopment(settings)) {
                assertFalse(Files.exists(probe));

                Said said = Said.of("", List.of("doctor", "-b", node.bootstrapServers(), "--timeout", "30"));

                assertEquals(Exit.OK, said.exit(), said::toString);
                assertTrue(said.out().contains("warning  disk of broker 1: A flush in " + data
                        + " takes less than 0.01 ms. No disk is that fast"), said::toString);
                assertFalse(Files.exists(probe));
            }
        } finally {
            FileTree.delete(data);
        }
    }
}
