package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.JavaCommand;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The examples of the reference print what their pages show. A block of `text` holds lines that the commands before it
/// print, and `...` in such a line stands for any text.
@Tag("long")
@Tag("manual")
@Tag("services")
class ReferenceExamplesTest {
    private static final String PYTHON = "MOLDAU_DATA_FRAMES_PYTHON";
    private static final String INSTANCE = "examples/VisitCounts.java";
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final Duration PAUSE = Duration.ofMillis(500);
    /// These commands only look, so a reader repeats them until the application has got that far.
    private static final Pattern LOOKS = Pattern.compile("\\./moldau (stream describe|groups).*");

    @TempDir
    Path home;

    private PageSession reader;
    private Iterator<Page.Block> blocks;
    private final int queryPort = FreePort.next();

    @BeforeEach
    void startNode() throws Exception {
        reader = new PageSession(home);
        // These processes end before the optimizing compiler would pay.
        reader.export("KAFKA_OPTS", "-XX:TieredStopAtLevel=1");
        reader.type("./moldau");
    }

    @AfterEach
    void closeTerminal() {
        if (reader != null) reader.close();
    }

    @Test
    void importsKeysAndQueriesWork() throws Exception {
        for (String page : List.of("docs/reference/imports.md", "docs/reference/keys.md", "docs/reference/fields.md",
                "docs/reference/conditions.md", "docs/reference/sql.md")) {
            follow(page);
        }
    }

    @Test
    void anExportGoesThroughPandasAndBack() throws Exception {
        assumeTrue(System.getenv(PYTHON) != null, PYTHON + " is not set: .ci/run sets it if micromamba is installed");

        follow("docs/reference/exports.md");
    }

    @Test
    @Tag("slow")
    void streamsRecoversAnswersCopiesAndHandsOver() throws Exception {
        follow("docs/reference/streams.md");

        open("docs/reference/streams/state.md");
        followToOutput();
        reader.process(INSTANCE).destroyForcibly();
        followToEnd();

        follow("docs/reference/streams/queries.md");

        open("docs/reference/streams/snapshots.md");
        followToOutput();
        followToOutput();
        reader.stop(INSTANCE);
        type(blocks.next());
        for (String task : List.of("0_0", "0_1")) {
            reader.repeatUntil("ls snapshots/visit-counts/" + task, ".snapshot");
        }
        reader.stop(INSTANCE);
        followToEnd();

        open("docs/reference/streams/handover.md");
        followToOutput();
        reader.stop("state.dir=state-b");
        followToEnd();

        follow("docs/reference/streams/groups.md");
        follow("docs/reference/streams/memory.md");
    }

    private void follow(String page) throws Exception {
        open(page);
        followToEnd();
    }

    private void open(String page) {
        blocks = Page.of(page).blocks().iterator();
        assertTrue(blocks.hasNext(), page + " has no example");
    }

    private void followToEnd() throws Exception {
        while (blocks.hasNext()) followToOutput();
        reader.stop(INSTANCE);
    }

    /// Follows the page up to its next output, and waits until each line of that has been printed once more.
    private void followToOutput() throws Exception {
        String before = reader.transcript();
        var typed = new ArrayList<String>();
        Page.Block block = blocks.next();
        for (; !block.language().equals("text"); block = blocks.next()) typed.addAll(type(block));
        assertFalse(typed.isEmpty(), block.text());

        long deadline = System.nanoTime() + PATIENCE.toNanos();
        for (String line : block.text().lines().toList()) {
            while (count(line, reader.transcript()) <= count(line, before)) {
                assertTrue(System.nanoTime() < deadline, () -> line + " was not printed\n" + reader.transcript());
                Thread.sleep(PAUSE);
                if (LOOKS.matcher(typed.getLast()).matches()) reader.exitStatus(typed.getLast());
            }
        }
    }

    private static long count(String shown, String transcript) {
        List<String> parts = Stream.of(shown.split("\\.\\.\\.", -1)).map(Pattern::quote).toList();
        return transcript.lines().filter(Pattern.compile(String.join(".*", parts)).asMatchPredicate()).count();
    }

    /// Runs a block, and returns its shell commands.
    private List<String> type(Page.Block block) throws Exception {
        if (block.language().equals("python")) {
            reader.save("example.py", block.text());
            reader.type("\"$" + PYTHON + "\" example.py");
        }
        List<String> commands = PageSession.commands(block);
        for (String command : commands) {
            if (command.startsWith("mvn ")) linkRocksDb(command);
            else if (LOOKS.matcher(command).matches()) reader.exitStatus(command);
            else reader.type(command.replace("7071", Integer.toString(queryPort)));
        }
        return commands;
    }

    /// The tests have the jar already, so they only check that the page downloads the same version.
    private void linkRocksDb(String download) throws Exception {
        Path jar = Stream.of(JavaCommand.classPath().split(":")).map(Path::of)
                .filter(each -> each.toString().contains("/rocksdbjni-")).findFirst().orElseThrow();
        String version = jar.getParent().getFileName().toString();
        assertTrue(download.contains("org.rocksdb:rocksdbjni:" + version + " "), download + " is not " + version);
        Files.createSymbolicLink(Files.createDirectory(home.resolve("rocksdb")).resolve(jar.getFileName()), jar);
    }
}
