package moldau.trials.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import moldau.cli.Main;
import moldau.cli.options.CommandNames;
import moldau.cli.terminal.Terminal;
import moldau.test.Moldau;
import moldau.trials.kit.JavaCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// No command logs to standard output. Logging belongs to a process, so all commands run in turn in one of their own.
@Tag("long")
@Tag("services")
class CommandLogsTest {
    private static final String PROVOKED = "provoked after ";
    /// These are nodes, run until they are stopped, or start other processes.
    private static final String LEFT_OUT = "server .*|cluster (up|kill|stop|start|down)|top|demo .*|race|connect"
            + "|analytics|console|login|kafka-server-.*";
    /// These get as far as a connection, whose admin client warns of a setting that it does not need.
    private static final List<String> CONNECTING = List.of("topic create orders", "produce orders", "topics", "groups",
            "consume orders --from-beginning --exit", "cluster status", "clients", "kafka-topics --list",
            "kafka-consumer-groups --list", "kafka-get-offsets --topic orders",
            "kafka-configs --describe --topic orders",
            "kafka-console-consumer --topic orders --from-beginning --timeout-ms 200");

    @Test
    void warningsGoToStandardErrorAlone(@TempDir Path home) throws Exception {
        Path settings = Files.writeString(home.resolve("client.properties"), "metadata.max.age.ms=180000\n");
        try (Moldau broker = Moldau.start(); Stream<Path> scripts = Files.list(Path.of("../../bin"))) {
            Stream<String> ofKafka = scripts.map(each -> each.getFileName().toString().replace(".sh", ""))
                    .filter(each -> each.startsWith("kafka-"));
            Stream<String> all = Stream.concat(ownCommands(), ofKafka);
            List<String> lines = Stream.concat(CONNECTING.stream(), all.filter(each -> !each.matches(LEFT_OUT)))
                    .map(each -> each + " --bootstrap-server " + broker.bootstrapServers() + " --command-config "
                            + settings).toList();
            var builder = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1",
                    "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow",
                    "-cp", JavaCommand.classPath(), CommandLogsTest.class.getName(),
                    Files.write(home.resolve("commands"), lines).toString());
            List.of("XDG_STATE_HOME", "XDG_CONFIG_HOME").forEach(each -> builder.environment().put(each, "" + home));
            Process commands = builder.directory(home.toFile()).redirectOutput(home.resolve("out").toFile())
                    .redirectError(home.resolve("err").toFile()).start();
            commands.getOutputStream().close();

            assertEquals(0, commands.waitFor(), Files.readString(home.resolve("err")));
            List<String> logged = logLines(home.resolve("err"));
            assertEquals(List.of(), logLines(home.resolve("out")));
            assertEquals(lines.size(), logged.stream().filter(each -> each.contains(PROVOKED)).count());
            assertTrue(logged.stream().anyMatch(each -> each.contains("metadata.max.age.ms")), logged::toString);
        }
    }

    private static Stream<String> ownCommands() {
        return CommandNames.all().stream().flatMap(command -> Stream.concat(
                CommandNames.needsVerb(command) ? Stream.empty() : Stream.of(command),
                CommandNames.verbsOf(command).stream().map(verb -> command + " " + verb)));
    }

    private static List<String> logLines(Path file) throws Exception {
        return Files.readAllLines(file).stream().filter(each -> each.matches("\\[\\d{4}-.*] (INFO|WARN|ERROR) .*"))
                .toList();
    }

    /// @param arguments a file with one command on each line
    public static void main(String[] arguments) throws Exception {
        Main.prepareProcess();
        Terminal terminal = Terminal.ofProcess();
        for (String each : Files.readAllLines(Path.of(arguments[0]))) {
            Main.run(terminal, List.of(each.split(" ")));
            terminal.out().flush();
            terminal.err().flush();
            LoggerFactory.getLogger(CommandLogsTest.class).warn("{}{}", PROVOKED, each);
        }
        System.exit(0);
    }
}
