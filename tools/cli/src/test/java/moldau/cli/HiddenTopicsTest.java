package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.server.Server;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HiddenTopicsTest {
    @TempDir
    Path directory;

    @Test
    void aBrokerIsNotEmptiedByAUserWhoCannotSeeAllItsTopics() {
        try (Server server = Server.startDevelopment(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "moldau.http.listeners", "",
                "log.dirs", directory.toString(), "moldau.durability", "replicated",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found", "true"))) {
            assertEquals(Exit.OK, say(server, "topic create payroll").exit());
            assertEquals(Exit.OK, say(server, "kafka-acls --add --allow-principal User:clerk --operation Read"
                    + " --topic payroll").exit());

            for (String verb : List.of("drain", "remove")) {
                Said said = say(server, "broker " + verb + " 1 --dry-run");
                assertEquals(Exit.DENIED, said.exit(), said.toString());
                assertTrue(said.err().contains("payroll"), said.err());
            }
        }
    }

    private static Said say(Server server, String line) {
        String option = line.startsWith("kafka-") ? " --bootstrap-server " : " -b ";
        return Said.of("", List.of((line + option + server.bootstrapServers()).split(" ")));
    }
}
