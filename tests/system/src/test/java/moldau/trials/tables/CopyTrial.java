package moldau.trials.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.trials.kit.JavaCommand;
import moldau.trials.kit.TestNode;
import moldau.trials.tables.Debezium.Form;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/// Changes PostgreSQL's tables, each by its own [SqlHistory], and kills their writer and Debezium's worker. After each
/// stage, every table must equal its copy as PyIceberg reads that. The copies stay in the directory `tables`.
///
/// `-Dseed=N` repeats the histories, though not their timing. `-Dtables.histories=N` and `-Dtables.stages=N` make more
/// and longer ones.
final class CopyTrial {
    private static final int HISTORIES = Integer.getInteger("tables.histories", 4);
    private static final int STAGES = Integer.getInteger("tables.stages", 2);
    private static final int HISTORIES_PER_KILL = 20;
    private static final String COMPARISON = Path.of("src/test/python/compare_copies.py").toAbsolutePath().toString();
    private static final Pattern QUESTION =
            Pattern.compile("(\\w+\\.public\\.\\w+): after offset .* column (\\w+) has gone, and (\\w+) has come");

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final String brokers;
    private final Debezium source;
    private final Place place;
    private final String run;
    /// By their topics.
    private final Map<String, SqlHistory> histories = new LinkedHashMap<>();
    private int kills;
    private int answers;

    private CopyTrial(String brokers, Debezium source, Place place, String options) {
        this.brokers = brokers;
        this.source = source;
        this.place = place;
        this.run = "run --mode latest --topics .*_[0-9]+ " + options;
    }

    /// @param options of the writer
    static void run(Path home, String options) throws Exception {
        String python = Place.python();
        try (TestNode node = TestNode.alone(home, Map.of()); var source = new Debezium(home, node.bootstrap());
                Place place = Place.directory(home)) {
            var trial = new CopyTrial(node.bootstrap(), source, place, options);
            trial.begin(home);
            for (int stage = 1; stage <= STAGES; stage++) {
                trial.change(stage % 2 == 0);
                trial.catchUp();
                trial.compare(python, stage);
            }
        }
    }

    private void begin(Path home) throws Exception {
        System.out.println("The histories have -Dseed=" + seed);
        source.startDatabase();
        var topics = new ArrayList<NewTopic>();
        int firstMix = random.nextInt(4);
        for (int i = 0; i < HISTORIES; i++) {
            String prefix = Form.values()[i % Form.values().length].prefix();
            // Four histories have each mix of identity and partitions once, and sixteen have it in each form.
            int mix = (firstMix + i + i / 4) % 4;
            var history = new SqlHistory(prefix + "_" + i, mix % 2 == 0, random.nextLong());
            topics.add(new NewTopic(prefix + ".public." + history.table, mix < 2 ? 1 : 3, (short) 1));
            histories.put(topics.getLast().name(), history);
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers))) {
            admin.createTopics(topics).all().get();
        }
        new Program(home, JavaCommand.tool("schema", "config", "--compatibility", "none", "-b", brokers)).endsWith(0);
        source.sql(script(SqlHistory::creation));
        source.startWorker();
        source.awaitChanges();
    }

    private String script(Function<SqlHistory, String> part) {
        return histories.values().stream().map(part).collect(Collectors.joining());
    }

    private void change(boolean killsWorker) throws Exception {
        Program writer = place.table(brokers, run);
        writer.prints(" from ");
        source.sql(script(SqlHistory::nextStage));
        if (killsWorker) {
            // The worker has then sent a part of the changes, or all, and has confirmed less.
            Thread.sleep(500 + random.nextInt(1_500));
            source.killWorker();
            source.startWorker();
        }
        kill(writer);
        source.awaitChanges();
        for (int left = HISTORIES / HISTORIES_PER_KILL; left > 0; left--) {
            kill(place.table(brokers, run).prints(" from "));
        }
    }

    /// The kill falls into any step of a round.
    private void kill(Program writer) throws InterruptedException {
        Thread.sleep(random.nextInt(2_000));
        writer.assertRunning();
        writer.close();
        kills++;
    }

    /// Answers the writer's questions as a person would who knows the migrations.
    private void catchUp() {
        while (true) {
            Program writer = place.table(brokers, run + " --until-caught-up");
            if (writer.exitAfterProgress() == 0) return;
            List<MatchResult> questions = QUESTION.matcher(writer.err()).results().toList();
            assertFalse(questions.isEmpty(), () -> "with -Dseed=" + seed + ", " + writer);
            for (MatchResult each : questions) {
                boolean isRenamed = histories.get(each.group(1)).hasRenamed(each.group(2), each.group(3));
                place.table(brokers, "resume " + each.group(1) + " --column " + (isRenamed ? "renamed" : "replaced"))
                        .endsWith(0);
                answers++;
            }
        }
    }

    private void compare(String python, int stage) {
        var words = new ArrayList<>(List.of(python, COMPARISON, "tables"));
        words.addAll(histories.keySet());
        assertEquals(HISTORIES + " tables are equal\n", source.run(words.toArray(String[]::new)).endsWith(0).out(),
                "after stage " + stage + " with -Dseed=" + seed);
        System.out.println("Stage " + stage + " is equal, after " + kills + " killed writers and " + answers
                + " answers");
    }
}
