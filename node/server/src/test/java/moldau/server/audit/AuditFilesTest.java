package moldau.server.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import moldau.base.audit.Actor;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditFilesTest {
    /// Room for two lines.
    private static final int FILE_BYTES = 24;

    @TempDir
    Path dir;

    private static void append(AuditFiles files, int... times) throws IOException {
        for (int each : times) files.append(("{\"time\":" + each + "}\n").getBytes(StandardCharsets.UTF_8));
    }

    private static List<Long> rest(AuditReader reader) throws IOException {
        var times = new ArrayList<Long>();
        try (reader) {
            for (AuditLine each = reader.next(); each != null; each = reader.next()) times.add(each.timeMs());
        }
        return times;
    }

    @Test
    void rotationKeepsTheNewestFilesOfItsOwnNodeAlsoAfterARestart() throws IOException {
        var other = new AuditFiles(dir, 11, FILE_BYTES, 2);
        append(other, 11, 16, 17);
        other.close();
        for (int[] life : new int[][] {{10, 12, 13}, {14, 15, 18, 19}}) {
            var files = new AuditFiles(dir, 1, FILE_BYTES, 2);
            append(files, life);
            files.close();
        }

        assertEquals(List.of("audit-1.000002.jsonl", "audit-1.000003.jsonl", "audit-1.jsonl", "audit-11.000001.jsonl",
                "audit-11.jsonl"), AuditFiles.list(dir).stream().map(it -> it.path().getFileName() + "").toList());
        assertEquals(List.of(11L, 13L, 14L, 15L, 16L, 17L, 18L, 19L), rest(new AuditReader(List.of(dir))));
    }

    private static void append(AuditFiles files, int time, Activity activity, Outcome outcome) throws IOException {
        var line = new ByteArrayOutputStream();
        new Ocsf(1, "9.9").write(new TimedEntry(
                new AuditEntry(Actor.node("test"), activity, "Any", Resource.CLUSTER, outcome), time, time), line);
        files.append(line.toByteArray());
    }

    @Test
    void onlyNewerChangesPushAChangeOut() throws IOException {
        var files = new AuditFiles(dir, 1, 2_000, 2);
        append(files, 1, Activity.DELETE, Outcome.SUCCESS);
        append(files, 2, Activity.DELETE, Outcome.denied("not authorized"));
        append(files, 3, Activity.UPDATE, Outcome.unknown("timeout"));
        append(files, 4, Activity.READ, Outcome.SUCCESS);
        for (int time = 5; time < 40; time++) append(files, time, Activity.LOGIN, Outcome.SUCCESS);

        var reader = new AuditReader(List.of(dir));
        List<Long> times = rest(reader);
        assertEquals(List.of(1L, 3L, reader.wholeFromMs().get(1L)), times.subList(0, 3));
        assertTrue(times.get(2) > 25, times::toString);

        for (int time = 40; time < 70; time++) append(files, time, Activity.CREATE, Outcome.SUCCESS);
        files.close();
        assertTrue(rest(new AuditReader(List.of(dir))).getFirst() > 40);
    }

    @Test
    void aReaderMissesNothingThatIsRotatedWhileItReads() throws IOException {
        var files = new AuditFiles(dir, 1, FILE_BYTES, 0);
        append(files, 10, 11, 12);
        var reader = new AuditReader(List.of(dir));
        reader.next();

        append(files, 13, 14);
        files.close();

        assertEquals(List.of(11L, 12L, 13L, 14L), rest(reader));
    }

    @Test
    void halfALineFromACrashSpoilsNoOther() throws IOException {
        Files.writeString(dir.resolve("audit-1.jsonl"), "{\"time\":10}\n{\"ti");
        var files = new AuditFiles(dir, 1, 1_000, 0);

        append(files, 11);
        files.close();

        var reader = new AuditReader(List.of(dir));
        assertEquals(List.of(10L, 11L), rest(reader));
        assertEquals(1, reader.damaged());
    }

    @Test
    void aDeletedFileIsCreatedAgain() throws IOException {
        var files = new AuditFiles(dir, 1, 1_000, 0);
        append(files, 10);

        Files.delete(dir.resolve("audit-1.jsonl"));
        append(files, 11);
        files.close();

        assertEquals(List.of(11L), rest(new AuditReader(List.of(dir))));
    }

    @Test
    void twoNodesWithOneIdCannotShareAFile() throws IOException {
        var files = new AuditFiles(dir, 1, 1_000, 0);

        var refusal = assertThrows(IOException.class, () -> new AuditFiles(dir, 1, 1_000, 0));
        files.close();

        assertTrue(refusal.getMessage().startsWith("another node is writing"), refusal.getMessage());
    }
}
