package moldau.cli.table;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.os.CodecDirectory;
import moldau.cli.options.Arguments;
import moldau.cli.schema.SchemaSource;
import moldau.cli.session.ReadAsOptions;
import moldau.cli.session.RegistryOption;
import moldau.cli.session.Session;
import moldau.cli.terminal.ProcessEnd;
import moldau.cli.terminal.Stopping;
import moldau.cli.terminal.Terminal;
import moldau.http.HttpListener;
import moldau.records.subject.SchemaFile;
import moldau.records.subject.SchemaType;
import moldau.records.value.ReadAs;
import moldau.registry.rest.RegistryClient;
import moldau.tables.TableCluster;
import moldau.tables.TableTarget;
import moldau.tables.TableWriter;
import moldau.tables.WriterSettings;
import moldau.tables.parquet.WorkFolder;
import moldau.tables.round.TableMode;
import moldau.tables.rows.RecordFormat;

/// `moldau table run`.
final class TableRun {
    private static final int MEMORY_MB = 1024;
    private static final int MEMORY_MB_MIN = 512;
    /// What the code and the threads of the JVM and DuckDB take, and the consumer's buffers.
    private static final int FIXED_MB = 200;
    /// DuckDB does not count all that it allocates.
    private static final int COUNTED_PERCENT = 60;
    private static final long INTERVAL_MS_MIN = 100;
    private static final long KEEP_MS_MIN = 1_000;

    private TableRun() {}

    static int run(Terminal terminal, Arguments given) {
        List<TableTarget> targets = targets(terminal, given);
        WriterSettings settings = settings(given);
        String onlyTopic = targets.size() == 1 ? targets.getFirst().topic() : null;
        return Session.run(terminal, given, onlyTopic, cluster -> {
            targets.forEach(each -> cluster.topic(each.topic()));
            RegistryClient registry = RegistryOption.open(terminal, given, cluster);
            return PlaceOption.use(terminal, given, true, place -> {
                try (Stopping stopping = Stopping.onSignal(); WorkFolder work = workFolder(given)) {
                    work.holdSnappy();
                    // Iceberg's library loads snappy before the consumer would choose a folder that allows that.
                    CodecDirectory.choose();
                    var parts = new TableWriter.Parts(new TableCluster(cluster.admin(), cluster.settings()), registry,
                            place, work, settings, stopping::isAsked);
                    var writer = new TableWriter(targets, parts, new TableLog(terminal));
                    try (HttpListener _ = WriterMetrics.serve(terminal, given, cluster, writer)) {
                        boolean isInOrder = writer.run(given.has("--until-caught-up"));
                        if (stopping.isAsked()) return Exit.OK;
                        // DuckDB deletes its library in a hook, if it had to unpack it. After a signal, waiting for
                        // the hooks would end the process late, and with the signal's exit status.
                        ProcessEnd.runHooks();
                        if (isInOrder) return Exit.OK;
                    }
                    throw Failure.of(Exit.FAILED, "M-2271 TABLE_FAILED", "not all tables are caught up and in order");
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        });
    }

    private static List<TableTarget> targets(Terminal terminal, Arguments given) {
        List<String> topics = given.words().stream().distinct().toList();
        if (topics.isEmpty()) throw given.grammar().misused("name at least one topic");
        TableMode mode = given.has("--mode") ? TableMode.named(given.get("--mode", "")) : null;
        ReadAsOptions readAs = ReadAsOptions.of(given);
        var schemaFiles = new HashMap<String, String>();
        for (String each : given.all("--schema")) {
            int equals = each.indexOf('=');
            String topic = equals > 0 && topics.contains(each.substring(0, equals)) ? each.substring(0, equals) : "";
            if (schemaFiles.put(topic, topic.isEmpty() ? each : each.substring(equals + 1)) != null) {
                throw given.grammar().misused("a topic takes one --schema: give each its own, as --schema TOPIC=FILE");
            }
        }
        var byTable = new LinkedHashMap<String, TableTarget>();
        for (String topic : topics) {
            RecordFormat format = format(terminal, Objects.requireNonNullElse(readAs.key(topic), ReadAs.AUTO),
                    Objects.requireNonNullElse(readAs.value(topic), ReadAs.AUTO),
                    schemaFiles.getOrDefault(topic, schemaFiles.get("")));
            var target = new TableTarget(topic, mode, format);
            if (byTable.put(target.table(), target) instanceof TableTarget other) {
                throw given.grammar().misused(other.topic() + " and " + topic + " would both become the table "
                        + target.table() + ": give each its own place");
            }
        }
        return List.copyOf(byTable.values());
    }

    /// @param file null for none
    private static RecordFormat format(Terminal terminal, ReadAs key, ReadAs value, String file) {
        var format = new RecordFormat(key, value, null, "");
        if (file == null) return format;
        String text = SchemaSource.text(terminal, file);
        SchemaType type = SchemaFile.typeOf(file, text);
        try {
            return format.withSchema(type, text);
        } catch (IllegalArgumentException e) {
            throw Failure.usage(file + " is not a valid schema: " + Printable.escape(e.getMessage()));
        }
    }

    private static WriterSettings settings(Arguments given) {
        int memoryMb = given.integer("--memory", MEMORY_MB, MEMORY_MB_MIN);
        // The launcher gives the heap a quarter, up to 2 GB.
        int databaseMb = (int) ((memoryMb - Math.min(memoryMb / 4, 2_048) - FIXED_MB) * (long) COUNTED_PERCENT / 100);
        String group = given.get("--group", WriterSettings.GROUP);
        if (group.isEmpty()) throw given.grammar().misused("--group needs a name");
        return new WriterSettings(duration(given, "--interval", -1, INTERVAL_MS_MIN),
                duration(given, "--keep-snapshots", WriterSettings.KEEP_MS, KEEP_MS_MIN),
                Long.getLong("moldau.table.round.bytes", WriterSettings.ROUND_BYTES), databaseMb, group);
    }

    private static long duration(Arguments given, String option, long otherwise, long leastMs) {
        if (!given.has(option)) return otherwise;
        long ms = given.durationMs(option);
        if (ms >= leastMs && ms <= Duration.ofDays(36_500).toMillis()) return ms;
        throw given.grammar().misused(option + " must be between " + leastMs + "ms and 100 years");
    }

    private static WorkFolder workFolder(Arguments given) {
        String parent = given.get("--work-dir", System.getProperty("java.io.tmpdir"));
        try {
            return new WorkFolder(Path.of(parent));
        } catch (IOException _) {
            throw Failure.of(Exit.FAILED, "M-2271 TABLE_FAILED", "cannot create temporary files in " + parent)
                    .hint("choose another directory", "--work-dir");
        }
    }
}
