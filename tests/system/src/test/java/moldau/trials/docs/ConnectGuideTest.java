package moldau.trials.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.base.settings.PropertiesText;
import moldau.records.json.PlainJson;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.Postgres;
import moldau.trials.node.Browser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The guide to Kafka Connect works with Apache's worker, Debezium and PostgreSQL. The node requires TLS and a
/// password, of which no command of the guide is told.
@Tag("long")
@Tag("connect")
@Tag("manual")
class ConnectGuideTest {
    /// `.ci/run` downloads the worker into this directory, and runs the guide's `mvn` commands there.
    private static final Path DOWNLOADS = Path.of("target/connect").toAbsolutePath();
    static final Path WORKER_JARS = DOWNLOADS.resolve("worker");
    private static final Page GUIDE = Page.of("docs/develop/kafka-connect.md");
    private static final String WORKER = "./moldau connect";
    private static final String JSON = "org.apache.kafka.connect.json.JsonConverter";
    private static final String ORDERS = "psql shop -At -c \"select id, item from orders\"";

    @TempDir
    Path home;

    private final int consolePort = FreePort.next();
    private final int workerPort = FreePort.next();

    @Test
    void rowsBecomeRecordsAndRecordsBecomeRows() throws Exception {
        assumeTrue(Files.exists(WORKER_JARS.resolve("connect-runtime.jar")) && archives().size() == 2,
                "the Connect worker and Debezium are not downloaded; .ci/run downloads them");
        try (var postgres = new Postgres(); var reader = new PageSession(home)) {
            postgres.start();
            postgres.environment().forEach(reader::export);
            reader.export("MOLDAU_CONNECT_LIB", WORKER_JARS.toString());
            reader.export("KAFKA_OPTS", "-XX:TieredStopAtLevel=1");
            reader.export("KAFKA_MOLDAU_HTTP_LISTENERS", "https://127.0.0.1:" + consolePort);
            reader.replace("5432", Integer.toString(postgres.port()));
            reader.startUntil("./moldau --secure --port " + FreePort.next(), "ready in");
            follow(reader);

            List<String> changes = reader.output("consume shop.public").lines().toList();
            assertTrue(changes.get(0).contains("\"after\":{\"id\":1,\"name\":\"Ann\"}"), changes.toString());
            assertTrue(changes.get(1).contains("\"after\":{\"id\":2,\"name\":\"Bob\"}"), changes.toString());
            reader.type("echo '{\"id\": 1, \"item\": \"čaj\"}' | ./moldau produce orders");
            reader.repeatUntil(ORDERS, "1|čaj\n");

            copiesATableAsAvro(reader);
            keepsNulls(reader);

            ProcessHandle command = reader.process(WORKER);
            ProcessHandle worker = command.children().findFirst().orElseThrow();
            Path settings = Path.of(List.of(worker.info().arguments().orElseThrow()).getLast());
            keepsThePasswordsSecret(reader, worker, settings);
            failsTheSink(reader);

            command.destroyForcibly();
            // The worker of a killed command deletes its settings and leaves its group.
            reader.repeatUntil("test ! -e " + settings + " && ./moldau group describe moldau-connect", "Empty");
            Browser.walk(home, "connectors.mjs", "https://127.0.0.1:" + consolePort, password());
        }
    }

    private static List<Path> archives() throws Exception {
        try (Stream<Path> files = Files.list(DOWNLOADS)) {
            return files.filter(each -> each.toString().endsWith(".tar.gz")).toList();
        }
    }

    private void follow(PageSession reader) throws Exception {
        for (Path each : archives()) Files.createSymbolicLink(home.resolve(each.getFileName()), each);
        reader.saveFiles(GUIDE);
        for (String command : PageSession.commands(GUIDE)) {
            if (command.startsWith(WORKER)) {
                reader.startUntil(command + " --port " + workerPort, "The worker is ready");
            } else if (command.contains("insert into customers values (2")) {
                // The second row is to arrive as a change, after the connector has copied the table.
                reader.repeatUntil("./moldau consume shop.public.customers --from-beginning --exit", "Ann");
                reader.type(command);
            } else if (command.equals(ORDERS)) {
                reader.repeatUntil(command, "1|tea\n");
            } else if (!command.startsWith("mvn ")) {
                reader.type(command);
            }
        }
    }

    /// The guide's two connectors, with the registry's converter, carry cents and microseconds from table to table.
    private void copiesATableAsAvro(PageSession reader) throws Exception {
        reader.type("psql shop -c 'set role shop'"
                + " -c 'create table bills (id int primary key, total numeric(9, 2), due timestamp)'"
                + " -c \"insert into bills values (1, 120.5, '2026-03-04 10:00:00.123456')\"");
        createLike("customers", "avro-source", Map.of("table.include.list", "public.bills", "topic.prefix", "avro",
                "slot.name", "avro", "publication.name", "avro"));
        reader.repeatUntil("./moldau consume avro.public.bills --from-beginning --exit --decode", "\"total\":120.50");
        createLike("orders", "avro-sink", Map.of("topics", "avro.public.bills", "primary.key.mode", "record_key"));
        reader.repeatUntil("psql shop -At -c 'select id, total, due from avro_public_bills'",
                "1|120.50|2026-03-04 10:00:00.123456\n");
        for (String each : List.of("avro-source", "avro-sink")) assertEquals(204, askWorker("DELETE", each, ""));
    }

    /// NULL does not become the column's default: in the guide's source, and in one that comes through the REST API
    /// with a converter and transforms of its own. A user who asks for the default gets it.
    private void keepsNulls(PageSession reader) throws Exception {
        reader.type("psql shop -c 'alter table customers add consent boolean default true, add tier int not null"
                + " default 1' -c 'delete from customers where id = 2'"
                + " -c \"insert into customers values (3, 'Cy', null)\"");
        reader.repeatUntil("./moldau consume shop.public.customers --from-beginning --exit", "Cy\",\"consent\":null");

        var settings = new HashMap<>(Map.of("topic.prefix", "flat", "slot.name", "flat", "transforms", "row,less,flat",
                "key.converter", JSON, "value.converter", JSON, "transforms.row.add.fields", "op",
                "transforms.row.type", "io.debezium.transforms.ExtractNewRecordState",
                "transforms.less.type", "org.apache.kafka.connect.transforms.ReplaceField$Value",
                "transforms.flat.type", "org.apache.kafka.connect.transforms.Flatten$Value"));
        createLike("customers", "flat", settings);
        settings.putAll(Map.of("topic.prefix", "asked", "slot.name", "asked",
                "transforms.less.replace.null.with.default", "true"));
        createLike("customers", "asked", settings);
        reader.repeatUntil("./moldau consume flat.public.customers --from-beginning --exit", "Cy\",\"consent\":null");
        reader.repeatUntil("./moldau consume asked.public.customers --from-beginning --exit", "Cy\",\"consent\":true");
        for (String each : List.of("flat", "asked")) assertEquals(204, askWorker("DELETE", each, ""));
    }

    private void createLike(String model, String name, Map<String, String> changes) throws Exception {
        var settings = new HashMap<>(PropertiesText.parse(Files.readString(home.resolve(model + ".properties"))));
        String converter = "moldau.registry.connect.RegistryConverter";
        settings.putAll(Map.of("name", name, "key.converter", converter, "value.converter", converter));
        settings.putAll(changes);
        assertEquals(201, askWorker("PUT", name + "/config", PlainJson.write(settings)));
    }

    /// A worker answers 409 while its group rebalances.
    private int askWorker(String method, String path, String body) throws Exception {
        String login = "admin:" + Files.readString(home.resolve("moldau-connect/password")).strip();
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + workerPort + "/connectors/" + path))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)))
                .header("Content-Type", "application/json").method(method, HttpRequest.BodyPublishers.ofString(body));
        try (HttpClient http = HttpClient.newHttpClient()) {
            while (true) {
                int status = http.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
                if (status != 409) return status;
                Thread.sleep(100);
            }
        }
    }

    private String password() throws Exception {
        Matcher found = Pattern.compile("password=\"(.*?)\"")
                .matcher(Files.readString(home.resolve("moldau-secure/client.properties")));
        assertTrue(found.find());
        return found.group(1);
    }

    private void keepsThePasswordsSecret(PageSession reader, ProcessHandle worker, Path settings) throws Exception {
        assertTrue(Files.readString(settings).contains(password()));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(settings)));
        String arguments = String.join(" ", worker.info().arguments().orElseThrow());
        assertFalse(arguments.contains("moldau-cli.jar"), arguments);
        reader.type("curl -s --noproxy '*' 127.0.0.1:" + workerPort + "/connectors | grep '\"error_code\":401'");
        reader.type("./moldau consume moldau-connect-configs --from-beginning --exit");
        assertTrue(reader.output("moldau-connect-configs").contains("${env:CONNECT_SECRET_SHOP}"));
        for (String text : List.of(arguments, reader.output(WORKER), reader.output("moldau-connect-configs"))) {
            assertFalse(text.contains(password()) || text.contains("choose-one"), text);
        }
    }

    /// Leaves the sink's task failed, two records before the end of its topic.
    private static void failsTheSink(PageSession reader) throws Exception {
        reader.repeatUntil("./moldau group describe connect-orders -o json", "\"lag\":0");
        reader.type("printf '%s\\n' '<b>no JSON</b>' '{\"id\": 2, \"item\": \"milk\"}' | ./moldau produce orders");
        reader.repeatUntil("./moldau consume moldau-connect-status --from-beginning --exit", "\"FAILED\"");
    }
}
