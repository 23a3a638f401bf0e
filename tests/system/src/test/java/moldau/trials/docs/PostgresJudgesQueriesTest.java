package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.records.format.TimeText;
import moldau.records.value.RecordEncoder;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RemoteRegistry;
import moldau.server.Server;
import moldau.trials.docs.TimeQuestions.Question;
import moldau.trials.kit.Postgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Each generated query gives PostgreSQL's answer or a refusal. A fifth of the queries are mistyped, and a fifth of the
/// tables have a spoiled record. `-Dsql.queries=N` sets how many are asked, and `-Dseed` draws others.
@Tag("long")
@Tag("connect")
class PostgresJudgesQueriesTest {
    private static final int QUERIES = Integer.getInteger("sql.queries", 60);
    private static final int TABLES = 10;
    private static final String END = "end of answer";
    private static final Pattern REFUSED = Pattern.compile("error M-208[123]");

    private enum Outcome { ANSWER, REFUSAL, WRONG }

    private record Said(int exit, String out, String err) {}

    private final long seed = Long.getLong("seed", 1);
    private final Random random = new Random(seed);
    private final Map<Outcome, Integer> ofAll = new EnumMap<>(Outcome.class);
    /// Of the queries that are well typed and ask a table without a spoiled record.
    private final Map<Outcome, Integer> ofSound = new EnumMap<>(Outcome.class);
    private final List<String> wrong = new ArrayList<>();
    private Server node;

    @Test
    @Timeout(3600)
    void noQueryIsSilentlyWrong(@TempDir Path home) throws Exception {
        try (var postgres = new Postgres();
                Server server = Server.startDevelopment(Map.of("log.dirs", home.resolve("data").toString(),
                        "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                        "moldau.http.listeners", "http://127.0.0.1:0", "moldau.durability", "replicated"));
                var shell = new PageSession(home)) {
            node = server;
            postgres.start();
            postgres.environment().forEach(shell::export);
            shell.export("PGTZ", "UTC");
            for (int i = 0; i < TABLES; i++) ask(shell, new TimesTable("t" + i, i % 3 != 1, random), i % 5 == 4);
        }
        System.out.println("seed " + seed + ": all queries " + ofAll + "; well typed on sound tables " + ofSound);
        assertEquals("", String.join("\n\n", wrong), "seed " + seed);
        int sound = ofSound.values().stream().mapToInt(Integer::intValue).sum();
        assertTrue(ofSound.get(Outcome.ANSWER) >= 0.9 * sound, "seed " + seed + ": " + ofSound);
    }

    private void ask(PageSession shell, TimesTable table, boolean isSpoiled) throws Exception {
        write(table, isSpoiled);
        List<Question> questions = Stream.generate(new TimeQuestions(random, table)::next).limit(QUERIES / TABLES)
                .toList();
        shell.save("next.sql", table.create() + questions.stream()
                .map(each -> each.forPostgres(table.name) + ";\n\\echo :ERROR " + END + "\n")
                .collect(Collectors.joining()));
        shell.type("psql -qAt -F , -f next.sql 2> errors.txt");
        String[] answers = shell.output("psql").split(" " + END + "\n?");
        assertEquals(questions.size(), answers.length);
        for (int i = 0; i < answers.length; i++) {
            Question question = questions.get(i);
            boolean isRefused = answers[i].endsWith("true");
            String answer = isRefused ? null : answers[i].substring(0, answers[i].length() - "false".length());
            assertTrue(question.isMistyped() || !isRefused, "PostgreSQL refuses " + question.forPostgres(table.name));
            String query = question.forTopic(table.name);
            Said said = moldau("", "sql", query, "-o", "csv");
            Outcome outcome = said.exit != 0 ? REFUSED.matcher(said.err).find() ? Outcome.REFUSAL : Outcome.WRONG
                    : answer != null && isSame(answer, said.out) ? Outcome.ANSWER : Outcome.WRONG;
            ofAll.merge(outcome, 1, Integer::sum);
            boolean isSound = !isSpoiled && !question.isMistyped();
            if (isSound) ofSound.merge(outcome, 1, Integer::sum);
            if (isSound && outcome != Outcome.ANSWER) System.out.println(query + "\n" + said.err.split("\n")[0]);
            if (outcome == Outcome.WRONG) {
                wrong.add(query + "\nPostgreSQL: " + String.valueOf(answer).lines().toList()
                        + "\nours: " + said.out.lines().skip(1).toList() + said.err);
            }
        }
    }

    /// A record is spoiled by a text in the place of a time or a number, or by being cut off.
    private void write(TimesTable table, boolean isSpoiled) {
        assertEquals(0, moldau("", "topic", "create", table.name, "-p", "1").exit);
        Function<String, byte[]> encoder = json -> json.getBytes(StandardCharsets.UTF_8);
        if (table.hasSchema) {
            assertEquals(0, moldau(table.avroSchema(), "schema", "add", table.name + "-value", "-").exit);
            var registry = new RegistryClient(new RemoteRegistry(node.consoleAddress().orElseThrow()));
            encoder = RecordEncoder.of(registry, table.name + "-value", null)::encode;
        }
        boolean isCut = isSpoiled && random.nextInt(3) == 0;
        var values = new ArrayList<>(table.records(isSpoiled && !isCut).stream().map(encoder).toList());
        if (isCut) values.set(3, Arrays.copyOf(values.get(3), values.get(3).length / 2));
        try (Producer producer = Producer.open(node.clientSettings())) {
            var sent = values.stream().map(each -> producer.send(Event.of(table.name, null, each))).toList();
            sent.forEach(CompletableFuture::join);
        }
    }

    private Said moldau(String input, String... words) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var terminal = new Terminal(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out), new PrintStream(err), Map.of(), false, false, false);
        List<String> all = Stream.concat(Stream.of(words), Stream.of("-b", node.bootstrapServers())).toList();
        int exit = Main.run(terminal, all);
        terminal.out().flush();
        return new Said(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private static boolean isSame(String ofPostgres, String csv) {
        String[] theirs = ofPostgres.split("[,\n]", -1);
        String[] ours = csv.substring(csv.indexOf('\n') + 1).replaceAll("[\"']", "").split("[,\n]", -1);
        return theirs.length == ours.length
                && IntStream.range(0, ours.length).allMatch(i -> isSameCell(theirs[i], ours[i]));
    }

    private static boolean isSameCell(String theirs, String ours) {
        if (theirs.equals(ours) || theirs.matches("[tf]") && ours.startsWith(theirs)) return true;
        if (TimeText.parse(theirs) instanceof Instant time) return time.equals(TimeText.parse(ours));
        try {
            double wanted = Double.parseDouble(theirs);
            // DuckDB's average of intervals can lose a microsecond for each row.
            return Math.abs(wanted - Double.parseDouble(ours)) <= TimesTable.ROWS * 1e-6 + Math.abs(wanted) * 1e-13;
        } catch (NumberFormatException _) {
            return false;
        }
    }
}
