package moldau.cli.console;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import moldau.cli.local.ShownSecret;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.RegistryOption;
import moldau.cli.session.Session;
import moldau.cli.terminal.SpareHeap;
import moldau.cli.terminal.Stopping;
import moldau.cli.terminal.Terminal;
import moldau.console.Console;
import moldau.console.StandaloneConsole;
import moldau.console.StandaloneConsole.Mode;
import moldau.http.CallerClients;
import moldau.http.ServiceContext;
import moldau.records.subject.SubjectNames;

/// `moldau console`: serves the web console for the command's cluster until it is stopped.
public final class ConsoleCommand {
    private static final int PORT_MAX = 65_535;

    private ConsoleCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, RegistryOption.addTo(
                Session.grammar("moldau console [--port port] [--read-only]")
                        .value("--port", "port", "the port on 127.0.0.1 (default: 9080, or the next free one)")
                        .flag("--read-only", "refuse every change")), words);
        if (given == null) return Exit.OK;
        int port = given.integer("--port", Console.PORT, 0);
        if (port > PORT_MAX) throw given.grammar().misused("--port must be at most " + PORT_MAX);
        var setup = new StandaloneConsole.Setup(port, !given.has("--port"),
                given.has("--read-only") ? Mode.READ_ONLY : Mode.READ_WRITE,
                ConsoleConnection.commandOptions(given), ConsoleConnection.scriptOptions(given));
        LogProvider.install();
        LogLevels.ofProcess().obey(Map.of("KAFKA_LOG4J_ROOT_LOGLEVEL", "WARN"));
        LogLevels.ofProcess().obey(terminal.environment());
        return Session.run(terminal, given, null, cluster -> serve(terminal, given, cluster, setup));
    }

    private static String link(Terminal terminal, StandaloneConsole console) {
        String link = console.link();
        if (terminal.outIsPerson() || !link.contains("key=")) return link;
        return URI.create(link).resolve("/") + ", and the link with its key is "
                + ShownSecret.whileRunning(terminal, link);
    }

    private static int serve(
            Terminal terminal, Arguments given, ClusterClients cluster, StandaloneConsole.Setup setup) {
        Map<String, String> connection = ConsoleConnection.settings(cluster.settings());
        try (var clients = new CallerClients(() -> connection, null)) {
            // Connect now, so that a wrong address or password is reported in the terminal rather than on a web page.
            clients.knock();
            RegistryOption.remote(terminal, given, cluster)
                    .ifPresent(registry -> clients.withRegistry(() -> registry).schemas().level(SubjectNames.ALL));
            try (var console = new StandaloneConsole(clients, setup); Stopping stopping = Stopping.onSignal();
                    var _ = SpareHeap.watch(ServiceContext.standalone().guard("spare heap"))) {
                terminal.out().println("The console for " + cluster.address() + " is at " + link(terminal, console));
                terminal.out().println((setup.mode() == Mode.READ_ONLY ? "It is read-only."
                        : "It acts with your permissions.") + " Ctrl-C stops it.");
                terminal.out().flush();
                stopping.await();
            }
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2001 ADDRESS_IN_USE", e.getMessage()).hint("another port", "--port");
        }
        return Exit.OK;
    }
}
