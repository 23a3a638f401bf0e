package moldau.trials.tables;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.Postgres;

/// PostgreSQL, and a Connect worker that runs the source of the guide once for each [Form].
final class Debezium implements AutoCloseable {
    private static final Path DOWNLOADS = Path.of("target/connect").toAbsolutePath();
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final Path LIB = ROOT.resolve("tools/cli/target/dist/lib");
    private static final Path GUIDE = ROOT.resolve("docs/develop/kafka-connect.md");
    private static final String AVRO_LINES = """
            key.converter=moldau.registry.connect.RegistryConverter
            value.converter=moldau.registry.connect.RegistryConverter
            """;
    /// A connector confirms a position once the cluster has all changes before it, and only after a later change.
    private static final String AWAIT = """
            do $$ declare goal pg_lsn := pg_current_wal_lsn(); begin
              while (select count(*) from pg_replication_slots where confirmed_flush_lsn > goal) < %d loop
                update beats set count = count + 1; commit; perform pg_sleep(0.3);
              end loop;
            end $$""".formatted(Form.values().length);

    private final Path home;
    private final String brokers;
    private final Postgres postgres;
    private Program worker;

    /// How a connector spells its changes. It sends those of the tables whose names begin with its prefix.
    enum Form {
        JSON, AVRO, FLAT_JSON, FLAT_AVRO;

        String prefix() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    Debezium(Path home, String brokers) throws IOException {
        assumeTrue(Files.exists(DOWNLOADS.resolve("worker")),
                "the Connect worker and Debezium are not downloaded; .ci/run downloads them");
        assumeTrue(Files.exists(LIB.resolve("moldau-cli.jar")), "cli is not packaged in this build");
        this.home = home;
        this.brokers = brokers;
        this.postgres = new Postgres();
    }

    void startDatabase() throws Exception {
        postgres.start();
        run("psql", "postgres", "-c", "create user shop replication password 'choose-one'",
                "-c", "create database shop owner shop", "-c", "alter database shop set timezone = 'UTC'").endsWith(0);
        sql("create table beats (id int primary key, count int); insert into beats values (1, 0)");
        run("bash", "-c", "mkdir plugins && tar -xzf '" + DOWNLOADS + "'/debezium-connector-postgres*.gz -C plugins")
                .endsWith(0);
    }

    /// Starts a command in which `psql shop` works.
    Program run(String... words) {
        var command = new ArrayList<>(List.of("env", "PGCLIENTENCODING=UTF8", "PYTHONUTF8=1"));
        postgres.environment().forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of(words));
        return new Program(home, command);
    }

    void sql(String script) throws IOException {
        Path file = Files.writeString(Files.createTempFile(home, "script", ".sql"), "set role shop;\n" + script);
        try (Program psql = run("psql", "shop", "-q", "-v", "ON_ERROR_STOP=1", "-f", file.toString())) {
            psql.endsWith(0);
        }
    }

    void startWorker() throws IOException {
        var command = new ArrayList<>(List.of("env", "CONNECT_SECRET_SHOP=choose-one",
                "MOLDAU_CONNECT_LIB=" + DOWNLOADS.resolve("worker"), "KAFKA_OPTS=-XX:TieredStopAtLevel=1",
                "MOLDAU_LIB=" + LIB, "JAVA_HOME=" + System.getProperty("java.home"), ROOT.resolve("moldau").toString(),
                "connect", "-b", brokers, "--port", "" + FreePort.next(), "--plugins", "plugins"));
        // A worker is not to wait long for the one that was killed.
        for (String each : List.of("plugin.discovery=service_load", "session.timeout.ms=6000",
                "heartbeat.interval.ms=1000", "scheduled.rebalance.max.delay.ms=0", "offset.flush.interval.ms=3000")) {
            command.addAll(List.of("--set", each));
        }
        for (Form each : Form.values()) {
            command.add(Files.writeString(home.resolve(each.prefix() + ".properties"), settings(each)).toString());
        }
        worker = new Program(home, command);
    }

    private String settings(Form form) throws IOException {
        return linesOfGuide("# customers.properties") + """
                name=%s
                topic.prefix=%<s
                slot.name=%<s
                publication.name=%<s
                table.include.list=public.%<s_[0-9]+,public.beats
                database.port=%d
                """.formatted(form.prefix(), postgres.port())
                + (form == Form.AVRO || form == Form.FLAT_AVRO ? AVRO_LINES : "")
                + (form == Form.FLAT_JSON || form == Form.FLAT_AVRO ? linesOfGuide("# More lines for customers") : "");
    }

    private static String linesOfGuide(String beginning) throws IOException {
        String guide = Files.readString(GUIDE);
        int start = guide.indexOf(beginning);
        return guide.substring(start, guide.indexOf("```", start));
    }

    /// The next worker sends the changes again that this one has not confirmed.
    void killWorker() {
        if (worker == null) return;
        worker.killChildren();
        worker.close();
    }

    /// Waits until the topics have all changes so far.
    void awaitChanges() {
        try (Program psql = run("psql", "shop", "-c", AWAIT)) {
            Await.until(() -> "the changes from " + worker, () -> {
                assertFalse(worker.out().contains("unrecoverable exception"), worker::toString);
                return !psql.isAlive();
            });
            psql.endsWith(0);
        }
    }

    @Override
    public void close() throws Exception {
        try (postgres) {
            killWorker();
        }
    }
}
