package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditCommandTest {
    private static final String CREATED = line(1, "ann", "Create", "Success", "'type':'topic','name':'orders'");
    private static final String REFUSED = line(2, "bob", "Read", "Failure", "'type':'topic','name':'orders-eu'");
    private static final String RESET =
            line(3, "bob", "Update", "Success", "'type':'group','name':'a\\u001b[2J','data':{'topic':'orders'}");

    @TempDir
    Path dir;

    private static String line(int hour, String user, String activity, String status, String resource) {
        return ("{'time':" + Instant.parse("2020-11-01T0" + hour + ":00:00Z").toEpochMilli() + ",'activity_name':'"
                + activity + "','status':'" + status + "','actor':{'user':{'name':'User:" + user + "'}},"
                + "'src_endpoint':{'ip':'10.0.0.7'},'api':{'operation':'Op','service':{'name':'kafka'}},"
                + "'resources':[{" + resource + "}]}").replace('\'', '"');
    }

    @BeforeEach
    void write() throws IOException {
        Files.write(dir.resolve("audit-1.000001.jsonl"), List.of(CREATED));
        Files.write(dir.resolve("audit-1.jsonl"), List.of(RESET));
        Files.write(dir.resolve("audit-2.jsonl"), List.of(REFUSED));
    }

    private Said audit(String... words) {
        return Said.of("", Stream.concat(Stream.of("audit", "--utc", "--dir", dir.toString()), Stream.of(words))
                .toList());
    }

    private List<String> found(String words) {
        return audit((words + " -o json").strip().split(" ")).out().lines().toList();
    }

    @Test
    void filtersTheMergedLogsByUserResourceAndTime() {
        assertEquals(List.of(CREATED, REFUSED, RESET), found(""));
        assertEquals(List.of(REFUSED, RESET), found("--user bob"));
        assertEquals(List.of(CREATED, RESET), found("--resource orders"));
        assertEquals(List.of(CREATED, REFUSED, RESET), found("--resource topic:orders*"));
        assertEquals(List.of(), found("--resource top*"));
        assertEquals(List.of(REFUSED), found("--since 2020-11-01T02:00 --until 2020-11-01T03:00"));
        assertEquals(List.of(RESET), found("--changes --user User:bob"));
        assertEquals(List.of(REFUSED), found("--failed"));
        assertEquals(List.of(RESET), found("-n 1"));
    }

    @Test
    void theTableShowsNamesAsText() {
        String table = audit().out().replaceAll(" +", " ");

        assertTrue(table.contains("2020-11-01 01:00:00 User:ann 10.0.0.7 kafka Op topic:orders success"), table);
        assertFalse(table.contains("\u001b"), table);
    }

    @Test
    void aMissingLogIsAnErrorAndNotAnEmptyList() throws IOException {
        String empty = Files.createDirectory(dir.resolve("empty")).toString();

        assertEquals(Exit.NOT_FOUND, audit("--dir", empty).exit());
        assertEquals(Exit.NOT_FOUND, audit("--dir", empty + "/missing").exit());
        assertEquals(Exit.USAGE, audit("--since", "yesterday").exit());
    }

    @Test
    void saysWhatTheSearchCouldNotSee() throws IOException {
        assertEquals("", audit("--since", "2020-11-01T02:00").err());
        Files.move(dir.resolve("audit-1.000001.jsonl"), dir.resolve("audit-1.jsonl.1"));
        Files.write(dir.resolve("audit-2.jsonl"), List.of(REFUSED, line(4, "x", "Access", "Failure",
                "'type':'audit-log','name':'','data':{'entries':'7'}").replace("\"Op\"", "\"EntriesLost\"")));

        String said = audit("--user", "ann").err();

        assertTrue(said.contains("was not searched") && said.contains("audit-1.jsonl.1"), said);
        assertTrue(said.contains("Node 1 has no entries before 2020-11-01 03:00:00."), said);
        assertTrue(said.contains("7 entries were lost"), said);
        assertFalse(audit("--since", "2020-11-01T05:00").err().contains("lost"));
    }
}
