package moldau.cli.analytics;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.analytics.logs.ImportSummary;
import moldau.analytics.logs.LogImport;
import moldau.analytics.service.AnalyticsService;
import moldau.analytics.service.AnalyticsSettings;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Stopping;
import moldau.cli.terminal.Terminal;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.net.Wait;

/// `moldau analytics --site example.com` runs the service. With `--import`, it reads access logs and exits.
public final class AnalyticsCommand {
    private static final String CODE = "M-2141 ANALYTICS_FAILED";

    private interface Task {
        int run(ClusterAdmin admin) throws IOException;
    }

    private AnalyticsCommand() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, AnalyticsOptions.grammar(), words);
        if (given == null) return Exit.OK;
        given.exclude("--import", "--follow");
        if (given.has("--import") == given.words().isEmpty()) {
            throw given.grammar().misused("give --import together with the logs to import");
        }
        try {
            var options = new AnalyticsOptions(terminal, given);
            AnalyticsSettings settings = options.settings();
            if (given.has("--import")) {
                List<LogImport.Source> logs = existing(options.logs(given.words()));
                return connected(settings, admin -> importLogs(terminal, settings, admin, logs));
            }
            AnalyticsService.Serving serving = options.serving();
            existing(serving.followed());
            return connected(settings, _ -> serve(terminal, options, settings, serving));
        } catch (IllegalArgumentException e) {
            throw given.grammar().misused(e.getMessage());
        } catch (IOException e) {
            throw failure(e);
        } catch (UncheckedIOException e) {
            throw failure(e.getCause());
        }
    }

    private static List<LogImport.Source> existing(List<LogImport.Source> logs) throws IOException {
        for (LogImport.Source log : logs) {
            if (!Files.exists(log.file())) throw new NoSuchFileException(log.file().toString());
            if (!Files.isReadable(log.file())) throw new AccessDeniedException(log.file().toString());
            if (Files.isDirectory(log.file())) throw new IOException(log.file() + " is a directory");
        }
        return logs;
    }

    private static Failure failure(IOException e) {
        return switch (e) {
            case NoSuchFileException _ -> Failure.of(Exit.NOT_FOUND, CODE, e.getMessage() + " does not exist");
            case AccessDeniedException _ -> Failure.of(Exit.DENIED, CODE, e.getMessage() + ": permission denied");
            case FileSystemException _ -> Failure.of(Exit.FAILED, CODE, "cannot use " + e.getMessage());
            default -> Failure.of(Exit.FAILED, CODE, e.getMessage());
        };
    }

    /// Runs a task in a [Session], which turns the cluster's errors into messages for the user.
    private static int connected(AnalyticsSettings settings, Task task) {
        var client = new HashMap<>(settings.connection());
        return Session.run(client.remove("bootstrap.servers"), client, cluster -> {
            try {
                // Fail fast if the cluster is unreachable, because the service's own clients would keep retrying.
                cluster.admin().nodes().describe();
                return task.run(cluster.admin());
            } catch (IOException e) {
                throw failure(e);
            }
        });
    }

    private static int serve(Terminal terminal, AnalyticsOptions options, AnalyticsSettings settings,
            AnalyticsService.Serving serving) throws IOException {
        LogProvider.install();
        LogLevels.ofProcess().obey(Map.of("KAFKA_LOG4J_ROOT_LOGLEVEL", "WARN"));
        LogLevels.ofProcess().obey(terminal.environment());
        try (Stopping stopping = Stopping.onSignal();
                AnalyticsService service = AnalyticsService.start(settings, serving)) {
            terminal.out().println("Counting the visitors of " + String.join(", ", settings.sites().names()) + ".");
            terminal.out().println("  dashboard    " + service.dashboardAddress() + "/analytics");
            terminal.out().println("  password     in " + (options.passwordFile() == null
                    ? AnalyticsOptions.PASSWORD_VARIABLE : options.passwordFile()) + ", with any user name");
            terminal.out().println("  page views   " + service.collectorAddress()
                    + " (let your reverse proxy pass /stats/ to it)");
            terminal.out().println("  your pages   "
                    + "<script>window.moldau ??= (...event) => (moldau.queue ??= []).push(event)</script>");
            terminal.out().println("               <script defer src=\"/stats/moldau.js\"></script>");
            terminal.out().flush();
            Wait.inRealTime().until(() -> stopping.isAsked() || service.failure() != null);
            if (!stopping.isAsked()) {
                throw Failure.of(Exit.FAILED, CODE, "counting has stopped: " + service.failure())
                        .hint("one at a time", "a second process with the same --name replaces the first");
            }
        }
        return Exit.OK;
    }

    private static int importLogs(Terminal terminal, AnalyticsSettings settings, ClusterAdmin admin,
            List<LogImport.Source> logs) throws IOException {
        LogImport.Target target = settings.logTarget(settings.anonymizer());
        settings.topics().create(admin, settings.retention());
        settings.topics().createLogPositions(admin);
        int exit = Exit.OK;
        for (LogImport.Source log : logs) {
            try {
                ImportSummary summary = LogImport.run(target, log);
                terminal.out().println(log.file() + ": " + summary);
                terminal.out().flush();
                if (summary.unreadable() > 0) {
                    terminal.err().println("warning: " + log.file() + ", " + summary.firstProblem());
                }
                if (summary.earliestMs() < System.currentTimeMillis() - settings.retention().toMillis()) {
                    terminal.err().println("warning: " + log.file() + " has page views that are older than"
                            + " --retention-days. The dashboard does not show those.");
                }
            } catch (IOException e) {
                terminal.print(Failure.of(Exit.FAILED, CODE, log.file() + ": " + e.getMessage()));
                exit = Exit.FAILED;
            }
        }
        return exit;
    }
}
