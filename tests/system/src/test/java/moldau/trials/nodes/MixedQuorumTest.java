package moldau.trials.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import moldau.trials.kit.ApacheCommand;
import moldau.trials.kit.Await;
import moldau.trials.kit.NodeProcess.Make;
import moldau.trials.nodes.ThreeVoters.Voting;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Voters of Apache Kafka and ours in one quorum: votes and fetches go both ways, and leadership goes
/// to ours and back.
@Timeout(value = 600, unit = TimeUnit.SECONDS)
@Tag("long")
@Tag("torture")
@Tag("moldau.broker.quorum")
class MixedQuorumTest {
    @TempDir
    Path dir;

    @Test
    void oneOfOursAmongTwoOfApacheFollowsAndLeads() throws Exception {
        leadsInTurn(Voting.DYNAMIC, Make.APACHE, Make.APACHE, Make.MOLDAU);
    }

    @Test
    @EnabledIfSystemProperty(named = "torture.rounds", matches = "[0-9]{2,}",
            disabledReason = "it takes minutes, and runs with -Ptorture")
    @Tag("slow")
    void oneOfOursAmongTwoOfApacheWithStaticVoters() throws Exception {
        leadsInTurn(Voting.STATIC, Make.APACHE, Make.APACHE, Make.MOLDAU);
    }

    @Test
    @EnabledIfSystemProperty(named = "torture.rounds", matches = "[0-9]{2,}",
            disabledReason = "it takes minutes, and runs with -Ptorture")
    @Tag("slow")
    void oneOfApacheAmongTwoOfOursFollowsAndLeads() throws Exception {
        leadsInTurn(Voting.DYNAMIC, Make.MOLDAU, Make.MOLDAU, Make.APACHE);
    }

    /// Our leader asks a new voter, and one with a new address, who it is.
    @Test
    @EnabledIfSystemProperty(named = "torture.rounds", matches = "[0-9]{2,}",
            disabledReason = "it takes minutes, and runs with -Ptorture")
    @Tag("slow")
    void oneOfApacheJoinsTwoOfOursAndChangesItsAddress() throws Exception {
        try (var cluster = new ThreeVoters(dir, Voting.JOINING, Make.MOLDAU, Make.MOLDAU, Make.APACHE).start()) {
            cluster.awaitVoters(3);
            String renamed = cluster.controller(3).replace("127.0.0.1", "localhost");

            cluster.node(3).stop();
            cluster.node(3).with("advertised.listeners",
                    "PLAINTEXT://" + cluster.node(3).bootstrap() + ",CONTROLLER://" + renamed).start();

            while (!cluster.addresses(3).contains(renamed)) Await.pause();
            assertEquals(List.of(), cluster.errors());
        }
    }

    /// Apache's broker and controller both replay the record with which our controller prompts a handover.
    @Test
    @Tag("slow")
    void oneOfOursHandsAPartitionOverToApache() throws Exception {
        var partition = new TopicPartition("handed", 0);
        try (var cluster = new ThreeVoters(dir, Voting.STATIC, Make.MOLDAU, Make.MOLDAU, Make.APACHE).start()) {
            cluster.moveTo(Make.MOLDAU);
            try (Admin admin = cluster.admin()) {
                admin.createTopics(List.of(new NewTopic("handed", Map.of(0, List.of(1, 3))))).all().get();
                admin.alterPartitionReassignments(
                        Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(3, 1))))).all().get();

                assertEquals(Map.of(partition, Optional.empty()),
                        admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).partitions().get());
            }
            cluster.create("later");
            cluster.awaitTopics(3, Set.of("handed", "later"));
            assertEquals(List.of(), cluster.errors());
        }
    }

    private void leadsInTurn(Voting voting, Make... makes) throws Exception {
        try (var cluster = new ThreeVoters(dir, voting, makes).start()) {
            cluster.create("begun");
            cluster.moveTo(Make.MOLDAU);
            cluster.create("by-ours");
            toolsSeeAll(cluster, "--bootstrap-controller", cluster.controller(cluster.leader()));

            cluster.moveTo(Make.APACHE);
            cluster.create("by-theirs");
            toolsSeeAll(cluster, "--bootstrap-server", cluster.node(3).bootstrap());

            for (int id = 1; id <= 3; id++) {
                cluster.awaitTopics(id, Set.of("begun", "by-ours", "by-theirs"));
            }
            assertEquals(List.of(), cluster.errors());
        }
    }

    /// `kafka-metadata-quorum.sh` of Apache Kafka shows the leader and no voter that lags for ever.
    private static void toolsSeeAll(ThreeVoters cluster, String how, String where) throws Exception {
        for (int id = 1; id <= 3; id++) cluster.awaitCaughtUp(id);
        int leader = cluster.leader();
        String status = tool(how, where, "describe", "--status");
        assertTrue(status.matches("(?s).*LeaderId: +" + leader + "\\s.*"), status);
        String replication = tool(how, where, "describe", "--replication");
        for (int id = 1; id <= 3; id++) {
            String role = id == leader ? "Leader" : "Follower";
            assertTrue(replication.matches("(?s).*\\b" + id + "\\s+[\\w-]{22}\\s+\\d+\\s+\\d+\\s+\\d+\\s+\\d+\\s+"
                    + role + ".*"), replication);
        }
    }

    private static String tool(String... words) throws Exception {
        var command = new ArrayList<>(ApacheCommand.of("org.apache.kafka.tools.MetadataQuorumCommand"));
        command.addAll(List.of(words));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), said);
        return said;
    }
}
