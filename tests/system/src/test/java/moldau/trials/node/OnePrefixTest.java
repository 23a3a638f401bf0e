package moldau.trials.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.broker.metadata.Format;
import moldau.console.StandaloneConsole;
import moldau.console.StandaloneConsole.Mode;
import moldau.http.CallerClients;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.trials.tools.CommandUser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The commands and the console serve a team that has permissions on one prefix and none on the cluster.
@Tag("long")
@Tag("slow")
@Tag("mixed")
@Tag("services")
@Timeout(400)
class OnePrefixTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String PLATFORM = """
            topics: {billing.invoices: , public.rates: }
            groups: {billing.workers: {settings: {share.auto.offset.reset: earliest}}}
            acls:
              - {principal: shop, allow: all, topic: shop.*}
              - {principal: shop, allow: all, group: shop.*}
              - {principal: shop, allow: read, topic: public.rates}
              - {principal: reviewer, allow: [describe, describe-configs], topic: shop.*}
              - {principal: reviewer, allow: [describe, describe-configs], group: shop.*}
              - {principal: app, allow: [read, write], topic: shop.*}
            """;
    private static final String TEAM = """
            owns: {prefixes: shop.}
            topics: {shop.orders: {partitions: 2}, shop.review: , shop.old: }
            groups: {shop.workers: {settings: {share.delivery.count.limit: 3}}}
            """;

    private final String withLogin = "127.0.0.1:" + FreePort.next();

    @ParameterizedTest
    @EnumSource(NodeProcess.Make.class)
    void aTeamDoesItsDailyWork(NodeProcess.Make make, @TempDir Path home) throws Exception {
        try (NodeProcess broker = broker(make, home).start()) {
            var platform = new CommandUser(List.of("-b", broker.bootstrap()));
            platform.run(PLATFORM, "apply -");
            apply(user("shop"));
            readAndWrite(user("shop"));
            replay(user("shop"));
            List<String> errors = broker.errors();
            browse();
            assertEquals(errors, broker.errors());
            assertEquals("no changes\n", platform.run(PLATFORM, "apply -"));
        }
    }

    private void apply(CommandUser shop) {
        assertSays("4 changes planned", user("reviewer").run(TEAM, "apply - --dry-run"));
        assertSays("nothing was changed", user("reviewer").run(Exit.DENIED, TEAM, "apply -"));
        assertSays("4 changes made", shop.run(TEAM, "apply -"));
        assertSays("- topic shop.old\n1 change made",
                shop.run(TEAM.replace(", shop.old: ", ""), "apply - --prune --allow-data-loss"));
        String exported = shop.run("", "apply --export");
        assertSays("shop.orders:", exported);
        assertSays("the file has no acls", exported);
        assertSays("no changes", shop.run(exported.replaceAll("warning .*", ""), "apply - --prune"));
    }

    private void readAndWrite(CommandUser shop) {
        shop.run("{\"total\":5}\n{\"total\":50}\n", "produce shop.orders -k a");
        shop.run("", "consume shop.orders -g shop.readers --from-beginning -n 1");
        assertEquals("{\"total\":50}\n", shop.run("", "consume shop.orders -o :end --where total>10"));
        assertEquals("total\n5\n50\n", shop.run("", "consume shop.orders -o :end -o csv --columns total"));
        assertSays("55", user("app").run("", "sql", "select sum(total) from \"shop.orders\""));
        for (String each : List.of("topics", "topic describe shop.orders", "groups", "group describe shop.readers",
                "group reset shop.readers --to start --yes", "top --once")) {
            assertSays("shop.", shop.run("", each));
        }
    }

    private void replay(CommandUser shop) {
        String replay = "replay shop.orders --to shop.review --yes";
        assertSays("--journal", shop.run(Exit.DENIED, "", replay));
        assertSays("sent 2 records", shop.run("", replay + " --journal shop.replays"));
        shop.run("late\n", "produce shop.orders -H __connect.errors.topic=billing.invoices"
                + " -H __connect.errors.partition=0 -H __connect.errors.offset=0");
        String ofApp = replay + " --journal shop.replays";
        assertSays("may belong to an aborted", user("app").run(Exit.FAILED, "", ofApp));
        String said = user("app").run("", ofApp + " --allow-unchecked");
        List.of("sent 1 record", "settings of shop.replays").forEach(each -> assertSays(each, said));
    }

    private void browse() throws Exception {
        var setup = new StandaloneConsole.Setup(0, false, Mode.READ_WRITE, List.of(), List.of());
        try (var clients = new CallerClients(() -> login("shop"), "shop");
                var console = new StandaloneConsole(clients, setup)) {
            ConsoleCaller page = new ConsoleCaller(console.link())
                    .with("Authorization", "Bearer " + console.link().replaceAll(".*key=", ""));
            for (String each : List.of("here", "summary", "topics", "topics/shop.orders", "topics/public.rates",
                    "topics/shop.orders/records", "groups", "groups/shop.readers", "groups/shop.workers/settings",
                    "cluster", "moves", "access", "quotas", "transactions", "connectors", "balance", "mirrors",
                    "deleted-topics", "settings")) {
                page.get(200, "/api/" + each);
            }
            page.await("/api/topics", "shop.orders");
            page.await("/api/groups", "shop.readers");
            page.post(200, "/api/topics", "{'name':'shop.new','partitions':1}");
            assertSays("\"sent\":3", page.post(200, "/api/topics/shop.orders/replay",
                    "{'to':'shop.review','journal':'shop.replays','again':true,'allowUnchecked':true,'count':3}"));
        }
    }

    private static void assertSays(String expected, String said) {
        assertTrue(said.contains(expected), () -> expected + " is not in " + said);
    }

    private Map<String, String> login(String name) {
        return Map.of("bootstrap.servers", withLogin, "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", PLAIN + "username=" + name + " password=pw;");
    }

    private CommandUser user(String name) {
        return new CommandUser(login(name).entrySet().stream().flatMap(it -> Stream.of("-X", it.toString())).toList());
    }

    private NodeProcess broker(NodeProcess.Make make, Path home) {
        int[] ports = {FreePort.next(), FreePort.next()};
        return NodeProcess.both(make, 1, ports, home, Format.Quorum.None.FIXED, Map.of("super.users", "User:ANONYMOUS",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "controller.quorum.voters", "1@127.0.0.1:" + ports[1], "offsets.topic.replication.factor", "1",
                "listeners", "PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d,LOGIN://%s"
                        .formatted(ports[0], ports[1], withLogin),
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,LOGIN:SASL_PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN",
                "listener.name.login.plain.sasl.jaas.config", PLAIN + "user_shop=pw user_reviewer=pw user_app=pw;"));
    }
}
