package moldau.trials.tools;

import static moldau.trials.tools.LimitInputs.filled;
import static moldau.trials.tools.LimitInputs.joined;
import static moldau.trials.tools.LimitInputs.nested;
import static moldau.trials.tools.LimitInputs.withComments;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import moldau.base.failure.InputLimit;
import moldau.client.TopicPartition;
import moldau.client.common.serialization.ByteArrayDeserializer;
import moldau.client.consumer.KafkaConsumer;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.JavaCommand;
import moldau.trials.kit.NodeProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tries each limit from both sides, with commands and a node that are processes with a heap of 256 MB.
@Tag("long")
@Tag("services")
class InputLimitsTest {
    private static final long HEAP_BYTES = 256 << 20;
    private static final int RECORD_BYTES_MAX = 40 << 20;
    private static final String RECORDS = "records";
    private static final String ENCODED = "encoded";
    private static final int COMMAND_MINUTES_MAX = 3;

    @TempDir
    static Path home;
    private static NodeProcess node;
    private static KafkaConsumer<byte[], byte[]> observer;
    private static String registry;
    private static String proxy;

    /// @param said all that a command has printed, or the body of a response
    private record Outcome(boolean isAccepted, String said) {}

    @BeforeAll
    static void start() throws Exception {
        registry = "http://127.0.0.1:" + FreePort.next();
        proxy = "http://127.0.0.1:" + FreePort.next();
        node = NodeProcess.in(home.resolve("node")).with("message.max.bytes", "" + RECORD_BYTES_MAX)
                .withJvmOption("-Xmx256m").with("moldau.registry.listeners", registry)
                .start("moldau.rest.listeners=" + proxy, "moldau.http.listeners=http://127.0.0.1:" + FreePort.next());
        observer = new KafkaConsumer<>(Map.of("bootstrap.servers", node.bootstrap()), new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        prepare("topic", "create", RECORDS, ENCODED);
        prepare("schema", "add", ENCODED + "-value", file("text.avsc", "\"string\""));
    }

    @AfterAll
    static void stop() {
        if (observer != null) observer.close();
        if (node != null) node.close();
    }

    @ParameterizedTest
    @EnumSource
    void anInputAtTheLimitIsAcceptedAndOnePastItIsRefusedByName(InputLimit limit) throws Exception {
        int max = limit.maxWith(HEAP_BYTES);
        if (limit == InputLimit.QUERY_COLUMNS) prepareTopicsWithFields(max, max + 1);
        Map<TopicPartition, Long> before = endOffsets();

        Outcome past = attempt(limit, max + 1);
        Map<TopicPartition, Long> after = endOffsets();
        Outcome at = attempt(limit, max);

        String name = "the limit for " + limit.title() + ", which is " + limit.amount(max);
        assertTrue(past.said.contains(name), past.said);
        assertNoStackTrace(past);
        // Anybody can put a line into an access log, so one line must not end its import.
        if (limit != InputLimit.ACCESS_LOG_LINE) {
            assertFalse(past.isAccepted, past.said);
            assertEquals(before, after);
        }
        assertTrue(at.isAccepted && !at.said.contains(name), at.said);
        assertNoStackTrace(at);
    }

    @Test
    void theDeepestJsonIsAlsoPostedAndExported() throws Exception {
        prepare("topic", "create", "deep");
        String json = nested("{\"a\":", "1", "}", InputLimit.JSON_DEPTH.max());

        Outcome past = post(proxy + "/topics/deep", "[" + json + "]");
        Outcome at = post(proxy + "/topics/deep", json);
        Outcome exported = run("consume", "deep", "--from-beginning", "--exit", "-o", "csv");

        assertTrue(past.said.contains("the limit for " + InputLimit.JSON_DEPTH.title()), past.said);
        assertTrue(at.isAccepted, at.said);
        assertTrue(exported.isAccepted && exported.said.contains(":1}"), exported.said);
    }

    @Test
    void aLargerHeapRaisesTheLimitsThatFollowIt() throws Exception {
        String yaml = file("large.yaml", withComments("topics: {}\n", InputLimit.YAML_FILE.maxWith(HEAP_BYTES) + 1));

        Outcome outcome = run(List.of("-Xmx512m"), "apply", yaml);

        assertTrue(outcome.isAccepted, outcome.said);
    }

    @Test
    void aFileOfAHundredThousandAclEntriesIsReadToItsEnd() throws Exception {
        String entries = joined(100_000, "",
                i -> "  - principal: User:app-" + i + "\n    allow: [read, write]\n    topic: topic-" + i + "\n");

        Outcome outcome = run("apply", file("acls.yaml", "acls:\n" + entries + "  - principal: User:last\n"));

        assertTrue(outcome.said.contains("line 300002: this entry needs the key topic"), outcome.said);
    }

    @Test
    void aCommandThatStillRunsOutOfMemorySaysHowToGiveItMore() throws Exception {
        String settings = file("many.properties", joined(400_000, "\n", i -> "k" + i + "=v"));

        Outcome outcome = run(List.of("-Xmx24m"), "topics", "--command-config", settings);

        assertTrue(outcome.said.matches("error M-2055 OUT_OF_MEMORY .* KAFKA_HEAP_OPTS=-Xmx.*\n"), outcome.said);
    }

    @Test
    void aCommandThatStillRunsOutOfStackSaysHowToGiveItMore() throws Exception {
        String yaml = file("deep.yaml", LimitInputs.yamlOfDepth("never", InputLimit.YAML_DEPTH.max()));

        Outcome outcome = run(List.of("-Xss200k"), "apply", yaml);

        assertTrue(outcome.said.matches("error M-2056 STACK_EXHAUSTED .*\n.*-Xss.*\n"), outcome.said);
    }

    /// Gives an input of this size to what keeps the limit. A new limit does not compile without a case here.
    private static Outcome attempt(InputLimit limit, int size) throws Exception {
        String name = limit.name().toLowerCase(Locale.ROOT);
        return switch (limit) {
            case LINE -> produce("x".repeat(size) + "\n");
            case CSV_CELL -> produce("a,b\n1," + "x".repeat(size) + "\n", "--csv");
            case CSV_ROW -> produce(LimitInputs.csvRow(size), "--csv");
            case CSV_COLUMNS -> produce(joined(size, ",", i -> "c" + i) + "\n" + joined(size, ",", _ -> "1"), "--csv");
            case JSON_VALUE -> produce(filled("{\"a\":\"", 'x', "\"}", size), "--json-values");
            case JSON_DEPTH -> produce(nested("{\"a\":", "1", "}", size), "--json-values");
            case JSON_NAME -> produce("{\"" + "x".repeat(size) + "\":1}", "--json-values");
            case JSON_NUMBER -> produce("{\"a\":" + "1".repeat(size) + "}", "--json-values");
            case SCHEMA -> addSchema(name + ".avsc", filled("\"int\"", ' ', "", size));
            case SCHEMA_DEPTH ->
                    addSchema(name + ".avsc", nested("{\"type\":\"array\",\"items\":", "\"int\"", "}", size));
            case PROTOBUF_DEPTH ->
                    addSchema(name + ".proto", "syntax = \"proto3\";" + nested("message M {", "", "}", size));
            case YAML_FILE -> apply(withComments("topics: {" + name + ": }\n", size));
            case YAML_TEXT -> apply("schemas: {subjects: {" + name + ": {versions: [{schema: '"
                    + filled("\"long\"", ' ', "", size) + "'}]}}}");
            case YAML_DEPTH -> apply(LimitInputs.yamlOfDepth(name, size));
            case YAML_VALUES -> apply(LimitInputs.yamlOfValues(name, size));
            case SETTINGS_FILE -> run("topic", "create", name, "--command-config",
                    file(name, withComments("client.id=limits\n", size)));
            case KEY_FILE ->
                    run("user", "add", name, "--password-file", file(name, withComments("a-password\n", size)));
            case COMMAND_FILE -> run("kafka-delete-records", "--bootstrap-server", node.bootstrap(),
                    "--offset-json-file", file(name, LimitInputs.offsetsOf(RECORDS, size)));
            case CONDITION -> run("consume", ENCODED, "--exit", "--where", "x".repeat(size));
            case QUERY -> run("sql", filled("select '", 'x', "' = '' as is_empty", size));
            case QUERY_DEPTH -> sumUp(size);
            case QUERY_COLUMNS -> run("sql", "describe from fields" + size, "-o", "csv");
            case ACCESS_LOG_LINE -> importLog(size);
            case HTTP_BODY -> post(registry + "/subjects/" + name + "/versions",
                    filled("{\"schema\":\"\\\"float\\\"\"", ' ', "}", size));
            case PROXY_BODY -> post(proxy + "/topics/" + RECORDS, filled("\"", 'x', "\"", size));
            case PROXY_RECORDS -> post(proxy + "/topics/" + RECORDS, "1\n".repeat(size));
            case PROXY_ENCODED -> post(proxy + "/topics/" + ENCODED, filled("\"", 'x', "\"", size));
        };
    }

    private static void prepareTopicsWithFields(int... counts) throws IOException {
        for (int count : counts) {
            prepare("topic", "create", "fields" + count);
            String value = "{" + joined(count, ",", i -> "\"f" + i + "\":1") + "}";
            prepare("produce", "fields" + count, file("fields", value));
        }
    }

    private static Outcome produce(String input, String... options) throws Exception {
        return run(Stream.concat(Stream.of("produce", RECORDS, file("input", input),
                        "-X", "max.request.size=" + RECORD_BYTES_MAX, "-X", "buffer.memory=" + RECORD_BYTES_MAX),
                Stream.of(options)).toArray(String[]::new));
    }

    private static Outcome addSchema(String name, String text) throws Exception {
        return run("schema", "add", name.replace('.', '-'), file(name, text));
    }

    private static Outcome apply(String yaml) throws Exception {
        return run("apply", file("cluster.yaml", yaml));
    }

    private static Outcome sumUp(int terms) throws Exception {
        return run("sql", "select " + joined(terms, "+", _ -> "1") + " as total");
    }

    /// The first line makes each log another one, and shows that it is an access log.
    private static Outcome importLog(int lineBytes) throws Exception {
        String first = LimitInputs.accessLogLine(200).replace("/long", "/" + lineBytes);
        return run("analytics", "--site", "example.com", "--dir", home.resolve("analytics").toString(), "--import",
                file("access.log", first + "\n" + LimitInputs.accessLogLine(lineBytes) + "\n"));
    }

    private static Outcome run(String... words) throws Exception {
        return run(List.of(), words);
    }

    /// The words are passed in a file, because the operating system has limits of its own for them.
    private static Outcome run(List<String> jvmOptions, String... words) throws Exception {
        List<String> command = JavaCommand.withTables(jvmOptions, words);
        Path arguments = Files.write(home.resolve("arguments"), command.stream().skip(1)
                .map(each -> '"' + each.replace("\\", "\\\\").replace("\"", "\\\"") + '"').toList());
        Path said = home.resolve("said");
        var builder = new ProcessBuilder(command.getFirst(), "@" + arguments).redirectErrorStream(true)
                .redirectOutput(said.toFile());
        builder.environment().put("MOLDAU_BROKERS", node.bootstrap());
        builder.environment().put("XDG_STATE_HOME", home.resolve("state").toString());
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            assertTrue(process.waitFor(COMMAND_MINUTES_MAX, TimeUnit.MINUTES), words[0] + " has not ended");
        } finally {
            process.destroyForcibly();
        }
        return new Outcome(process.exitValue() == 0, Files.readString(said));
    }

    private static Outcome post(String url, String body) throws Exception {
        try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            HttpResponse<String> response = client.send(HttpRequest.newBuilder(URI.create(url))
                            .header("Content-Type", "application/json").expectContinue(true)
                            .POST(HttpRequest.BodyPublishers.ofString(body)).build(),
                    HttpResponse.BodyHandlers.ofString());
            assertTrue(response.statusCode() < 500, response + " " + response.body());
            return new Outcome(response.statusCode() == 200, response.body());
        }
    }

    /// Runs a command that is not under test, in this process.
    private static void prepare(String command, String... words) {
        List<String> all = Stream.concat(Stream.of(words), Stream.of("-b", node.bootstrap())).toList();
        Said said = OurTool.run(command, all, "");
        assertEquals(0, said.exit(), said.err());
    }

    private static String file(String name, String text) throws IOException {
        return Files.writeString(home.resolve(name), text).toString();
    }

    /// Shows a new topic, record or schema. The node writes its own topics at any time.
    private static Map<TopicPartition, Long> endOffsets() {
        return observer.endOffsets(observer.listTopics().values().stream().flatMap(List::stream)
                .filter(each -> !each.topic().startsWith("__"))
                .map(each -> new TopicPartition(each.topic(), each.partition())).toList());
    }

    private static void assertNoStackTrace(Outcome outcome) {
        assertFalse(outcome.said.contains("\tat ") || outcome.said.contains("Exception"), outcome.said);
    }
}
