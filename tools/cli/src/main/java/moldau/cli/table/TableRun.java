package moldau.cli.table;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.session.RegistryOption;
import moldau.cli.session.Session;
import moldau.cli.terminal.ProcessEnd;
import moldau.cli.terminal.Stopping;
import moldau.cli.terminal.Terminal;
import moldau.http.HttpListener;
import moldau.registry.rest.RegistryClient;
import moldau.tables.TableCluster;
import moldau.tables.TableWriter;
import moldau.tables.WriterSettings;
import moldau.tables.parquet.WorkFolder;

/// `moldau table run`.
final class TableRun {
    private static final long INTERVAL_MS_MIN = 100;
    private static final long KEEP_MS_MIN = 1_000;

    private TableRun() {}

    static int run(Terminal terminal, Arguments given) {
        var topics = new TopicOptions(terminal, given);
        WriterSettings settings = settings(given);
        String onlyTopic = topics.named().size() == 1 ? topics.named().getFirst() : null;
        return Session.run(terminal, given, onlyTopic, cluster -> {
            topics.named().forEach(cluster::topic);
            RegistryClient registry = RegistryOption.open(terminal, given, cluster);
            return PlaceOption.use(terminal, given, true, place -> {
                try (Stopping stopping = Stopping.onSignal(); WorkFolder work = WorkOptions.folder(given)) {
                    var parts = new TableWriter.Parts(new TableCluster(cluster.admin(), cluster.settings()), registry,
                            place, work, settings, stopping::isAsked);
                    var writer = new TableWriter(() -> topics.targets(cluster.admin()), parts, new TableLog(terminal));
                    try (HttpListener _ = WriterMetrics.serve(terminal, given, cluster, writer, place)) {
                        return run(terminal, given, writer, stopping);
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        });
    }

    private static int run(Terminal terminal, Arguments given, TableWriter writer, Stopping stopping) {
        boolean hasTopics = !writer.health().isEmpty();
        if (!given.has("--until-caught-up")) {
            if (!hasTopics) terminal.err().println("note: no topic matches --topics yet");
            writer.run();
            return Exit.OK;
        }
        if (!hasTopics) throw Failure.of(Exit.NOT_FOUND, "M-2272 NO_TABLE", "no topic matches --topics");
        boolean isInOrder = writer.catchUp();
        if (stopping.isAsked()) return Exit.OK;
        // DuckDB deletes its library in a hook, if it had to unpack it. After a signal, waiting for the hooks would end
        // the process late, and with the signal's exit status.
        ProcessEnd.runHooks();
        if (isInOrder) return Exit.OK;
        throw Failure.of(Exit.FAILED, "M-2271 TABLE_FAILED", "not all tables are caught up and in order");
    }

    private static WriterSettings settings(Arguments given) {
        String group = given.get("--group", WriterSettings.GROUP);
        if (group.isEmpty()) throw given.grammar().misused("--group needs a name");
        return new WriterSettings(duration(given, "--interval", -1, INTERVAL_MS_MIN),
                duration(given, "--keep-snapshots", -1, KEEP_MS_MIN),
                Long.getLong("moldau.table.round.bytes", WriterSettings.ROUND_BYTES), WorkOptions.databaseMb(given),
                group);
    }

    static long duration(Arguments given, String option, long otherwise, long leastMs) {
        if (!given.has(option)) return otherwise;
        long ms = given.durationMs(option);
        if (ms >= leastMs && ms <= Duration.ofDays(36_500).toMillis()) return ms;
        throw given.grammar().misused(option + " must be between " + leastMs + "ms and 100 years");
    }
}
