package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.server.Server;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.Postgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Random tables go through Debezium, the registry's converter, one of Apache's transforms and the JDBC sink, in one
/// worker. PostgreSQL judges whether the copies are equal, and what a filter must count in SQL and in a condition.
/// `-Dseed` chooses the tables.
@Tag("long")
@Tag("slow")
@Tag("connect")
class PostgresAgreesTest {
    private static final int TABLES = 30;
    private static final int FILTERS_PER_TABLE = 10;
    private static final int ALTERATIONS = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String WORKER = "./moldau connect";
    private static final String CONVERTERS = """
            key.converter=moldau.registry.connect.RegistryConverter
            value.converter=moldau.registry.connect.RegistryConverter
            """;

    private final long seed = Long.getLong("seed", 1);
    private final Random random = new Random(seed);
    private final List<RandomTable> tables =
            IntStream.range(0, TABLES).mapToObj(i -> new RandomTable("t" + i, random)).toList();

    @Test
    @Timeout(900)
    void copiesAreEqualAndFiltersCountTheSame(@TempDir Path home) throws Exception {
        assumeTrue(Files.exists(ConnectGuideTest.WORKER_JARS.resolve("connect-runtime.jar")),
                "the Connect worker and Debezium are not downloaded; .ci/run downloads them");
        try (var postgres = new Postgres();
                Server node = Server.startDevelopment(Map.of("log.dirs", home.resolve("data").toString(),
                        "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "moldau.http.listeners", "",
                        "moldau.durability", "replicated"));
                var shell = new PageSession(home)) {
            postgres.start();
            postgres.environment().forEach(shell::export);
            shell.export("PGTZ", "UTC");
            shell.export("MOLDAU_BROKERS", node.bootstrapServers());
            assertEquals("", psql(shell, "alter user postgres password 'judge';" + ofAll(RandomTable::create)));
            startWorker(shell, postgres.port());

            awaitEqualCopies(shell);
            filtersCountTheSame(shell, node);
            // Debezium asks the catalog for defaults when it reads a change, so each round waits for the one before.
            for (int round = 0; round < ALTERATIONS; round++) {
                var changes = new StringBuilder();
                for (RandomTable each : tables) changes.append(allowed(shell, each, each.change()));
                assertEquals("", psql(shell, changes.toString()));
                awaitEqualCopies(shell);
            }
            assertTrue(shell.output(WORKER).contains("no use for the setting value.converter.schemas.cache.config"));
        }
    }

    /// The registry takes another unit of a time only at the level `NONE`.
    private static String allowed(PageSession shell, RandomTable table, String change) throws Exception {
        if (change.contains("type timestamp(6)")) {
            shell.type("./moldau schema config shop.public." + table.name + "-value --compatibility none");
        }
        return change;
    }

    private String ofAll(Function<RandomTable, String> statements) {
        return tables.stream().map(statements).collect(Collectors.joining());
    }

    /// @return the rows and the errors
    private static String psql(PageSession shell, String statements) throws Exception {
        shell.save("next.sql", statements);
        shell.type("psql -qAt -F , -f next.sql");
        return shell.output("psql");
    }

    private void startWorker(PageSession shell, int port) throws Exception {
        shell.export("MOLDAU_CONNECT_LIB", ConnectGuideTest.WORKER_JARS.toString());
        shell.export("KAFKA_OPTS", "-XX:TieredStopAtLevel=1 -Duser.timezone=UTC");
        shell.export("DOWNLOADS", ConnectGuideTest.WORKER_JARS.getParent().toString());
        shell.type("mkdir -p moldau-connect/plugins; for each in \"$DOWNLOADS\"/debezium-*.tar.gz;"
                + " do tar -xzf \"$each\" -C moldau-connect/plugins; done");
        shell.save("source.properties", CONVERTERS + """
                name=source
                connector.class=io.debezium.connector.postgresql.PostgresConnector
                database.hostname=127.0.0.1
                database.port=%d
                database.dbname=postgres
                database.user=postgres
                database.password=judge
                plugin.name=pgoutput
                publication.autocreate.mode=filtered
                table.include.list=public.t[0-9]+
                column.propagate.source.type=.*
                topic.prefix=shop
                topic.creation.default.partitions=1
                topic.creation.default.replication.factor=1
                value.converter.schemas.cache.config=10
                """.formatted(port));
        shell.save("sink.properties", CONVERTERS + """
                name=sink
                connector.class=io.debezium.connector.jdbc.JdbcSinkConnector
                topics.regex=shop.public.*
                consumer.override.metadata.max.age.ms=2000
                connection.url=jdbc:postgresql://127.0.0.1:%d/postgres
                connection.username=postgres
                connection.password=judge
                insert.mode=upsert
                delete.enabled=true
                primary.key.mode=record_key
                schema.evolution=basic
                transforms=row,copy
                transforms.row.type=io.debezium.transforms.ExtractNewRecordState
                transforms.copy.type=org.apache.kafka.connect.transforms.ReplaceField$Value
                transforms.copy.exclude=none
                """.formatted(port));
        shell.startUntil(WORKER + " source.properties sink.properties --set plugin.discovery=service_load --port "
                + FreePort.next(), "The worker is ready");
    }

    private void awaitEqualCopies(PageSession shell) throws Exception {
        String query = ofAll(RandomTable::differences);
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        for (String differences; !(differences = psql(shell, query)).isEmpty(); Thread.sleep(2_000)) {
            String log = shell.output(WORKER);
            assertFalse(log.contains("unrecoverable exception"), () -> "seed " + seed + ": " + log.lines()
                    .filter(each -> each.matches(".*(ERROR|Exception).*")).collect(Collectors.joining("\n")));
            assertTrue(System.nanoTime() < deadline, "seed " + seed + ": the copies differ\n" + differences);
        }
    }

    private void filtersCountTheSame(PageSession shell, Server node) throws Exception {
        List<List<String>> filters =
                tables.stream().map(each -> Stream.generate(each::filter).limit(FILTERS_PER_TABLE).toList()).toList();
        List<String> judged = psql(shell, counts(filters, "%s after")).lines().toList();
        shell.save("query.sql", counts(filters, "\"shop.public.%s\""));
        shell.type("./moldau sql \"$(cat query.sql)\" -o csv | tail -n +2");
        List<String> bySql = shell.output("moldau sql").lines().toList();

        assertEquals(TABLES, bySql.size(), bySql.toString());
        assertAll(IntStream.range(0, TABLES).mapToObj(i -> () -> {
            String where = "seed " + seed + ", " + filters.get(i);
            assertEquals(judged.get(i), bySql.get(i), "SQL, " + where);
            assertEquals(judged.get(i), filters.get(i).stream().map(each -> matches(node, tables.get(i), each))
                    .collect(Collectors.joining(",", i + ",", "")), "--where, " + where);
        }));
    }

    /// A query with a row for each table, which has the count of each filter.
    private String counts(List<List<String>> filters, String from) {
        return IntStream.range(0, TABLES).mapToObj(i -> "select " + i + filters.get(i).stream()
                        .map(each -> ", count(*) filter (where " + each + ")").collect(Collectors.joining())
                        + " from " + from.formatted(tables.get(i).name))
                .collect(Collectors.joining(" union all ", "", " order by 1"));
    }

    private static String matches(Server node, RandomTable table, String filter) {
        var out = new ByteArrayOutputStream();
        var terminal = new Terminal(InputStream.nullInputStream(), new PrintStream(out), System.err, Map.of(),
                false, false, false);
        assertEquals(0, Main.run(terminal, List.of("consume", "shop.public." + table.name, "--from-beginning", "--exit",
                "--decode", "--where", filter, "-f", ".", "-b", node.bootstrapServers())));
        terminal.out().flush();
        return Integer.toString(out.size());
    }
}
