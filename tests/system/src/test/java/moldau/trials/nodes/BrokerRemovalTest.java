package moldau.trials.nodes;

import static moldau.trials.nodes.GrowingCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import moldau.broker.config.BalanceSettings;
import moldau.cli.Main;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Terminal;
import moldau.console.plan.BalancePolicy;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `moldau broker drain`, `moldau balance` and `moldau broker remove` on real nodes.
class BrokerRemovalTest {
    @TempDir
    Path dir;

    /// Returns what the command has printed.
    static String moldau(int exit, String bootstrap, String... words) {
        var said = new ByteArrayOutputStream();
        var out = new PrintStream(said, true, StandardCharsets.UTF_8);
        var all = new ArrayList<>(List.of(words));
        all.addAll(List.of("-b", bootstrap));
        int found = Main.run(new Terminal(InputStream.nullInputStream(), out, out, Map.of(), false, false, false), all);
        assertEquals(exit, found, said.toString(StandardCharsets.UTF_8));
        return said.toString(StandardCharsets.UTF_8);
    }

    private RunningNode broker(int id, String rack, int controllerPort) {
        return RunningNode.of(Map.of("node.id", "" + id, "process.roles", "broker", "broker.rack", rack,
                "listeners", "PLAINTEXT://127.0.0.1:0", "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "100@127.0.0.1:" + controllerPort, "broker.heartbeat.interval.ms", "100",
                "log.dirs", dir.resolve("broker" + id).toString()));
    }

    private static Set<Integer> holders(Admin admin) throws Exception {
        return admin.describeTopics(List.of("t")).allTopicNames().get().get("t").partitions().stream()
                .flatMap(each -> each.replicas().stream()).map(Node::id).collect(Collectors.toSet());
    }

    @Test
    void aBrokerIsDrainedRefilledRemovedAndComesBack() throws Exception {
        int port = FreePort.next();
        try (var _ = RunningNode.controller(100, port, dir.resolve("controller"), Map.of());
                var first = broker(1, "a", port); var _ = broker(2, "b", port); var third = broker(3, "a", port);
                var admin = Admin.create(Map.of("bootstrap.servers", first.bootstrap()))) {
            String at = first.bootstrap();
            admin.createTopics(List.of(new NewTopic("t", 4, (short) 2), new NewTopic("all", 1, (short) 3))).all().get();
            NewLeaders.await(admin, "t", 4);
            NewLeaders.await(admin, "all", 1);

            assertTrue(moldau(Exit.FAILED, at, "broker", "remove", "3", "--yes").contains("no other broker can take"));
            admin.deleteTopics(List.of("all")).all().get();
            await(() -> !admin.listTopics().names().get().contains("all"));
            assertTrue(moldau(Exit.OK, at, "broker", "drain", "2", "--dry-run").contains("would be in fewer racks"));
            assertTrue(moldau(Exit.FAILED, at, "broker", "remove", "2", "--yes").contains("M-2038 TOO_FEW_RACKS"));
            moldau(Exit.USAGE, at, "broker", "drain", "3", "--throttle", "0");
            assertEquals(Set.of(1, 2, 3), holders(admin));

            moldau(Exit.OK, at, "broker", "drain", "3", "--yes");
            await(() -> holders(admin).equals(Set.of(1, 2))
                    && GrowingCluster.throttles(admin, "t").equals(List.of(BalancePolicy.DRAINED)));
            assertTrue(moldau(Exit.OK, at, "balance", "--apply", "--yes").contains("even out replicas"));
            await(() -> holders(admin).equals(Set.of(1, 2, 3)) && GrowingCluster.throttles(admin, "t").isEmpty());

            assertTrue(moldau(Exit.OK, at, "broker", "remove", "3", "--yes").contains("stop it now"));
            await(() -> admin.describeLogDirs(List.of(3)).allDescriptions().get().get(3).values().iterator().next()
                    .isCordoned());
            third.stop();
            await(() -> admin.describeCluster().nodes().get().size() == 2);
            assertTrue(moldau(Exit.OK, at, "broker", "remove", "3", "--yes").contains("broker 3 is unregistered"));
            await(() -> GrowingCluster.registered(admin).equals(Set.of(1, 2))
                    && GrowingCluster.throttles(admin, "t").isEmpty());
            moldau(Exit.NOT_FOUND, at, "broker", "remove", "3", "--yes");

            third.start();
            await(() -> admin.describeCluster().nodes().get().size() == 3);
            moldau(Exit.OK, at, "balance", "--apply", "--yes");
            await(() -> holders(admin).equals(Set.of(1, 2, 3)));
        }
    }

    @Test
    void thePlannerHasTheBrokersDefaults() {
        assertEquals(BalancePolicy.DEFAULT, BalancePolicy.of(key -> {
            Object preset = BalanceSettings.TABLE.get(key).preset();
            return preset instanceof List ? "" : preset.toString();
        }));
    }
}
