package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import moldau.base.failure.Exit;
import moldau.trials.hosts.Host;
import moldau.trials.hosts.HostNode;
import moldau.trials.hosts.Lan;
import moldau.trials.kit.Await;
import moldau.trials.kit.NodeProcess.Make;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The guides for several machines work as they are printed, with their own addresses, names and ports.
@Tag("long")
@Tag("manual")
@Tag("services")
class GuidesOnHostsTest {
    private static final String READY = "ready in";
    private static final String STARTED = "Kafka Server started";

    private Lan lan;

    @BeforeEach
    void open(@TempDir Path dir) {
        lan = new Lan(dir);
    }

    @AfterEach
    void close() {
        if (lan != null) lan.close();
    }

    private List<PageSession> terminals(Host... hosts) throws IOException {
        var terminals = new ArrayList<PageSession>();
        for (Host each : hosts) terminals.add(new PageSession(each));
        return terminals;
    }

    /// Returns the first piece of code in the prose of a page that begins with a text.
    private static String quoted(Page page, String beginning) {
        return Pattern.compile("`(" + Pattern.quote(beginning) + "[^`]*)`").matcher(page.text()).results()
                .findFirst().orElseThrow().group(1);
    }

    @Test
    @Tag("slow")
    void threeMachinesJoinAndSurviveTheLossOfOne() throws Exception {
        Host first = lan.add("one");
        List<PageSession> machines = terminals(first, lan.add("two"), lan.add("three"));
        Host client = lan.add("client");
        List<String> commands = PageSession.commands(
                Page.of("docs/operate/cluster.md").section("Set up a three-node cluster"));

        machines.get(0).startUntil(commands.get(0), "server stop");
        machines.get(0).type("./moldau topic create orders && echo tea | ./moldau produce orders");
        for (PageSession each : machines.subList(1, 3)) {
            each.save("token", first.read("moldau-secure/join.token"));
            each.startUntil(commands.get(1) + " < token", READY);
        }
        for (String each : commands.subList(2, commands.size())) machines.get(1).type(each);
        new PageSession(client).save("login", first.read("moldau-secure/client.librdkafka.properties"));
        lan.router().cutOff(first);

        client.run("echo cake | kcat -F login -b 10.0.0.2 -P -t orders -p 0 -X enable.idempotence=true");
        assertEquals(List.of("cake", "tea"),
                client.run("kcat -F login -b 10.0.0.3 -C -t orders -c 2 -q -E 2> /dev/null").lines().sorted()
                        .toList());
    }

    @Test
    @Tag("slow")
    void threeMachinesStartFromTheirOwnFiles() throws Exception {
        List<PageSession> machines = terminals(lan.add("one"), lan.add("two"), lan.add("three"));
        Host client = lan.add("client");
        Page section = Page.of("docs/operate/cluster.md").section("Use your own configuration files");
        List<String> commands = PageSession.commands(section);
        machines.getFirst().type(quoted(section, "bin/kafka-storage.sh random-uuid"));

        for (int id = 1; id <= 3; id++) {
            PageSession machine = machines.get(id - 1);
            machine.save("server.properties", section.blocks().getFirst().text().replace("node.id=1", "node.id=" + id)
                    .replace("://10.0.0.1", "://10.0.0." + id));
            machine.export("CLUSTER_ID", machines.getFirst().output("random-uuid").strip());
            machine.type(commands.get(0));
            machine.startUntil(commands.get(1), "");
        }
        for (PageSession each : machines) each.awaitOutput("server start", STARTED);

        client.run("echo tea | kcat -b 10.0.0.1 -P -t orders -X enable.idempotence=true");
        assertEquals("tea\n", client.run("kcat -b 10.0.0.3 -C -t orders -c 1 -q"));
    }

    @Test
    void aSecureNodeInvitesAnotherAndAUserComesFromAThirdMachine() throws Exception {
        Host first = lan.add("one");
        List<PageSession> machines = terminals(first, lan.add("two"), lan.add("laptop"));
        PageSession founder = machines.get(0);
        PageSession laptop = machines.get(2);
        Page section = Page.of("docs/operate/security.md").section("Start a secure node with one option");

        founder.startUntil(quoted(section, "./moldau --listen"), "server stop");
        founder.startUntil("./" + quoted(section, "moldau server invite") + " --out token", "asks for a token");
        machines.get(1).save("token", first.read("token"));
        machines.get(1).startUntil(quoted(section, "./moldau --join") + " --token-file token", READY);
        founder.type("./" + quoted(section, "moldau user add"));
        founder.type("./moldau topic create orders && echo tea | ./moldau produce orders");
        founder.type("./moldau acl grant bob read topic orders");
        laptop.save("bob.properties", first.read("bob.properties"));

        String asBob = " orders -b 10.0.0.2:9092 --command-config bob.properties";
        laptop.repeatUntil("./moldau consume --from-beginning --exit" + asBob, "tea");
        assertEquals(Exit.DENIED, laptop.exitStatus("echo cake | ./moldau produce" + asBob));
    }

    @Test
    @Tag("slow")
    void aStandbyFarAwayTakesOverAndGivesBack() throws Exception {
        var nodes = new ArrayList<HostNode>();
        for (String each : List.of("primary", "standby")) {
            nodes.add(new HostNode(lan.add(each + "1").asDebian(), Make.MOLDAU, each, """
                    process.roles=broker,controller
                    node.id=1
                    listeners=PLAINTEXT://:9092,CONTROLLER://:9093
                    controller.listener.names=CONTROLLER
                    controller.quorum.voters=1@localhost:9093
                    offsets.topic.replication.factor=1
                    offsets.topic.num.partitions=1
                    """).launch());
        }
        lan.router().delay(nodes.getLast().host(), Duration.ofMillis(20));
        Host office = lan.add("office");
        var operator = new PageSession(office);
        Page guide = Page.of("docs/operate/standby.md");
        nodes.forEach(each -> each.await(STARTED));
        office.run("echo before | kcat -b primary1 -P -t orders");
        operator.type("./moldau mirror create dr --from primary1:9092 -b standby1:9092");
        operator.repeatUntil("./moldau mirror verify dr -b standby1:9092", "");

        lan.router().cutOff(nodes.getFirst().host());
        nodes.getFirst().host().run("echo lost | kcat -b localhost -P -t orders");
        follow(operator, guide.section("Fail over"));
        office.run("echo during | kcat -b standby1 -P -t orders");
        lan.router().heal();
        follow(operator, guide.section("Fail back"));
        office.run("echo after | kcat -b primary1 -P -t orders");
        follow(operator, guide.section("Set up the standby again"));

        assertEquals("before\nduring\nafter\n", office.run("kcat -b standby1 -C -t orders -c 3 -q"));
        assertTrue(office.run("cat lost-records/orders-0/*").contains("lost"));
    }

    /// Repeats `verify` until it succeeds, as the guide says. Without a terminal, `--yes` answers a command's question.
    private static void follow(PageSession operator, Page section) throws Exception {
        for (String command : PageSession.commands(section)) {
            if (command.contains("mirror verify")) {
                operator.repeatUntil(command, "");
            } else if (command.contains("mirror status")) {
                // It fails, because the old primary has a record that the standby lacks.
                while (operator.exitStatus(command) == Exit.OK) Await.pause();
                assertTrue(operator.output(command).contains("stopped: orders-0"), operator::transcript);
            } else if (operator.exitStatus(command) != Exit.OK) {
                assertTrue(operator.output(command).contains("add --yes"), operator::transcript);
                operator.type(command + " --yes");
            }
        }
    }
}
