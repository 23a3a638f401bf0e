package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import moldau.base.audit.Actor;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.Outcome;
import moldau.base.audit.Resource;
import moldau.base.failure.Exit;
import moldau.server.NodeServer;
import moldau.server.audit.AuditLine;
import moldau.server.audit.AuditReader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What the commands that work in the client, `moldau schema` and `moldau backup`, leave in a node's audit log.
@Timeout(120)
class AuditedCommandsTest {
    private static final String SCHEMA = "{'type':'fixed','name':'sesame','size':1}";

    @TempDir
    static Path dir;

    private static NodeServer server;

    @BeforeAll
    static void start() {
        server = NodeServer.startDevelopment(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", dir.resolve("data").toString(), "moldau.http.listeners", "http://127.0.0.1:0",
                "moldau.durability", "replicated", "offsets.topic.num.partitions", "1",
                "moldau.audit.dir", dir.resolve("audit").toString(), "moldau.audit.required", "true"));
        // This creates the registry's topic, which the tests count on.
        ok("", "schema config --compatibility none");
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
        for (AuditLine each : read()) assertFalse(each.text().contains("sesame"), each.text());
    }

    private static Said say(String input, String line) {
        return Said.of(input.replace('\'', '"'), List.of((line + " -b " + server.bootstrapServers()).split(" ")));
    }

    private static Said ok(String input, String line) {
        Said said = say(input, line);
        assertEquals(Exit.OK, said.exit(), said.err());
        return said;
    }

    private static List<AuditLine> read() throws IOException {
        var lines = new ArrayList<AuditLine>();
        try (var reader = new AuditReader(List.of(dir.resolve("audit")))) {
            for (AuditLine each = reader.next(); each != null; each = reader.next()) lines.add(each);
        }
        return lines;
    }

    private static String mark() {
        String mark = UUID.randomUUID().toString();
        server.node().audit().record(new AuditEntry(
                Actor.node("test"), AuditEntry.Activity.ACCESS, mark, Resource.CLUSTER, Outcome.SUCCESS));
        return mark;
    }

    /// Returns the changes so far of the resources whose `type:name` matches. Entries are written in order.
    private static List<String> changes(String resources) throws IOException, InterruptedException {
        String mark = mark();
        while (read().stream().noneMatch(it -> it.operation().equals(mark))) Thread.sleep(5);
        return read().stream().filter(it -> it.isChange()
                && (it.get("resources", "type") + ":" + it.get("resources", "name")).matches(resources))
                .map(it -> String.join(" ", it.user(), it.service(), it.operation(), it.outcome(), it.details())
                        .replaceAll(" id=\\d+", ""))
                .toList();
    }

    @Test
    void eachChangeOfASchemaHasOneEntryWhoeverWritesTheTopic() throws Exception {
        ok(SCHEMA, "schema add orders -");
        ok(SCHEMA, "schema add orders -");
        ok("", "schema config orders --compatibility full");
        ok("", "schema delete orders --yes --registry " + server.consoleAddress().orElseThrow());
        ok("", "schema delete orders --yes --version 1 --permanent");

        assertEquals(List.of("User:ANONYMOUS kafka RegisterSchema success version=1",
                "User:ANONYMOUS kafka AlterSubjectConfig success compatibilityLevel=FULL",
                "User:ANONYMOUS registry DeleteSubject success version=1",
                "User:ANONYMOUS registry AlterSubjectConfig success ",
                "User:ANONYMOUS kafka DeleteSchema success version=1 permanent=true"), changes("subject:orders"));
    }

    @Test
    void aProducerThatTakesTheRegistrysNameHasEntriesAlsoForRecordsThatAreNotUnderstood() throws Exception {
        String line = "produce _schemas -X client.id=registry -f %k|%v\\n";
        ok("{'keytype':'MODE','subject':'raw'}|{'mode':'IMPORT','id':{'a':'sesame'},'deleted':true}\n", line);
        ok("sesame|sesame\n", line);

        assertEquals(List.of("User:ANONYMOUS kafka AlterSubjectMode success mode=IMPORT"), changes("subject:raw"));
        assertTrue(changes("topic:_schemas").contains("User:ANONYMOUS kafka Produce success undescribed_records=1"));
    }

    @Test
    void aChangeOfASchemaIsRefusedWhileTheLogFails() throws Exception {
        Path file = dir.resolve("audit/audit-1.jsonl");
        Files.createLink(dir.resolve("kept"), file);
        Files.move(Files.createSymbolicLink(dir.resolve("link"), dir.resolve("missing/file")), file,
                StandardCopyOption.ATOMIC_MOVE);
        try {
            for (; !server.node().audit().refusesChanges(); Thread.sleep(5)) mark();

            assertTrue(say(SCHEMA, "schema add late -").err().contains("audit log"));
        } finally {
            Files.move(dir.resolve("kept"), file, StandardCopyOption.ATOMIC_MOVE);
            while (server.node().audit().refusesChanges()) Thread.sleep(5);
        }

        assertEquals(Exit.NOT_FOUND, say("", "schema get late").exit());
        assertEquals(List.of("User:ANONYMOUS kafka RegisterSchema failure POLICY_VIOLATION version=1"),
                changes("subject:late"));
    }

    @Test
    void aBackupHasAnEntryWithItsOutcome() throws Exception {
        Path to = dir.resolve("backups");
        String id = ok("", "backup " + to + " --topics _schemas").out().split(" ")[2];
        Files.writeString(to.resolve("backups/29990101T000000.000Z.jsonl"), "{}");
        assertEquals(Exit.FAILED, say("", "backup " + to).exit(), "the location has a backup from the future");

        String written = "User:ANONYMOUS kafka Backup success topics=1 location=" + to + " reported_by=client";
        assertEquals(List.of(written), changes("backup:" + id));
        assertEquals(List.of(written, "User:ANONYMOUS kafka Backup failure location=" + to
                + " reported_by=client (the client's output says why)"), changes("backup:.*"));
    }
}
