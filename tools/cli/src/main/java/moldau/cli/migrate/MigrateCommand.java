package moldau.cli.migrate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import moldau.base.Amounts;
import moldau.base.Printable;
import moldau.base.Utf8Text;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.failure.InputLimit;
import moldau.base.os.DurableFile;
import moldau.base.os.WholeFile;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.options.Grammar;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;

/// `moldau migrate imports DIR [--dry-run]`: rewrites source files to use Moldau's client and Streams libraries instead
/// of Apache Kafka's.
public final class MigrateCommand {
    private static final List<String> ENDINGS = List.of(".java", ".kt", ".kts", ".scala", ".sc");
    private static final List<String> BUILDS = List.of(
            "pom.xml", "build.gradle", "build.gradle.kts", "build.sbt", "build.sc");
    private static final List<String> BUILT = List.of("target", "build", "out");

    private final Terminal terminal;
    private final boolean isDryRun;
    private final List<String> left = new ArrayList<>();
    private final List<String> foreign = new ArrayList<>();
    private final List<String> unread = new ArrayList<>();
    private final List<Path> builds = new ArrayList<>();
    private int files;
    private int names;

    private MigrateCommand(Terminal terminal, boolean isDryRun) {
        this.terminal = terminal;
        this.isDryRun = isDryRun;
    }

    /// Returns the source code with Apache Kafka's class names replaced by Moldau's.
    public static String migrated(String source) {
        return Rewritten.of(source).text();
    }

    public static int run(Terminal terminal, List<String> words) {
        String what = words.isEmpty() ? "" : words.getFirst();
        if (!what.equals("imports")) throw CommandNames.unknownVerb("migrate", what);
        Arguments given = Session.read(terminal, new Grammar("moldau migrate imports DIR [--dry-run]")
                .flag("--dry-run", "show what would change, and change nothing")
                .withHelp(), words.subList(1, words.size()));
        if (given == null) return Exit.OK;
        Path root = Path.of(given.onlyWord("a directory"));
        if (!Files.exists(root)) throw Failure.of(Exit.NOT_FOUND, "M-2040 NO_SOURCES", "there is no " + root);
        return new MigrateCommand(terminal, given.has("--dry-run")).migrate(root);
    }

    private int migrate(Path root) {
        try {
            Files.walkFileTree(root, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path dir, BasicFileAttributes attributes) {
                    boolean isPassedOver = !dir.equals(root) && (name(dir).startsWith(".") || isBuilt(dir));
                    return isPassedOver ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                    if (attributes.isRegularFile()) visit(file);
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2041 NOT_MIGRATED", e.toString());
        }
        return report();
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    /// Whether this is a build's output directory, which is skipped because the next build regenerates it.
    private static boolean isBuilt(Path dir) {
        return BUILT.contains(name(dir)) && BUILDS.stream().anyMatch(each -> Files.exists(dir.resolveSibling(each)));
    }

    private void visit(Path file) throws IOException {
        String name = name(file);
        if (!BUILDS.contains(name) && ENDINGS.stream().noneMatch(name::endsWith)) return;
        byte[] bytes;
        try {
            bytes = WholeFile.read(file, InputLimit.COMMAND_FILE);
        } catch (InputLimit.Exceeded _) {
            unread.add(InputLimit.COMMAND_FILE.refusal(Printable.escape(file.toString())));
            return;
        }
        // Only ASCII is changed, so any encoding that extends ASCII can be read as Latin-1, which keeps every byte.
        String source = new String(bytes, StandardCharsets.ISO_8859_1);
        if (BUILDS.contains(name)) {
            if (source.contains("org.apache.kafka")) builds.add(file);
            return;
        }
        if (Utf8Text.isUtf16(bytes)) {
            unread.add(Printable.escape(file.toString()) + " " + Utf8Text.UTF_16_REFUSAL);
            return;
        }
        for (Rewritten.Left each : KafkaLibraries.in(source)) {
            foreign.add(Printable.escape(file + ":" + each.line() + ": " + each.name()));
        }
        Rewritten rewritten = Rewritten.of(source);
        for (Rewritten.Left each : rewritten.left()) {
            left.add(Printable.escape(file + ":" + each.line() + ": " + each.name()));
        }
        if (rewritten.names() == 0) return;
        byte[] now = rewritten.text().getBytes(StandardCharsets.ISO_8859_1);
        assert !Arrays.equals(bytes, now) : file;
        if (!isDryRun) DurableFile.ORDINARY.replace(file, now);
        files++;
        names += rewritten.names();
        terminal.out().println(Printable.escape(file.toString()) + "  " + Amounts.many(rewritten.names(), "name"));
    }

    private int report() {
        terminal.out().println((isDryRun ? "would change " : "changed ") + Amounts.many(names, "name") + " in "
                + Amounts.many(files, "file"));
        if (!left.isEmpty()) {
            terminal.out().println();
            terminal.out().println("These imports have no counterpart in Moldau and were not changed:");
            for (String each : left) terminal.out().println("  " + each);
        }
        if (!foreign.isEmpty()) {
            terminal.out().println();
            terminal.out().println(
                    "These libraries implement Apache Kafka's interfaces, so they do not work with the new imports.");
            terminal.out().println("A program that needs them has to keep Apache Kafka's imports:");
            for (String each : foreign) terminal.out().println("  " + each);
        }
        if (!unread.isEmpty()) {
            terminal.out().println();
            terminal.out().println("These files were not read:");
            for (String each : unread) terminal.out().println("  " + each);
        }
        if (!builds.isEmpty()) {
            terminal.out().println();
            terminal.out().println("Change the dependencies yourself: replace kafka-clients, kafka-streams and");
            terminal.out().println(
                    "kafka-streams-test-utils with moldau-client, moldau-streams and moldau-streams-test");
            terminal.out().println("(group dev.moldau) in");
            for (Path each : builds) terminal.out().println("  " + Printable.escape(each.toString()));
        }
        return left.isEmpty() && foreign.isEmpty() && unread.isEmpty() ? Exit.OK : Exit.FAILED;
    }
}
