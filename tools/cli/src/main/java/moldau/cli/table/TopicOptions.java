package moldau.cli.table;

import java.util.HashMap;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.cli.backup.Location;
import moldau.cli.options.Arguments;
import moldau.cli.terminal.Terminal;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.tables.TableTarget;
import moldau.tables.columns.RecordColumns;
import moldau.tables.round.TableMode;
import moldau.wire.message.MetadataResponse;

/// Which topics a writer keeps, and how.
final class TopicOptions {
    private static final String PATTERN = "--topics";
    private static final Pattern DAY = Pattern.compile("(?i)days?(?:\\((.+)\\))?");

    private final List<String> named;
    /// Null if only the named topics count.
    private final Pattern pattern;
    private final TableMode mode;
    private final String dayColumn;
    private final FormatOptions formats;

    TopicOptions(Terminal terminal, Arguments given) {
        named = given.words().stream().distinct().toList();
        pattern = given.has(PATTERN) ? Location.pattern(given, PATTERN) : null;
        if (named.isEmpty() && pattern == null) throw given.grammar().misused("name at least one topic, or " + PATTERN);
        mode = given.has("--mode") ? TableMode.named(given.get("--mode", "")) : null;
        dayColumn = dayColumn(given);
        formats = new FormatOptions(terminal, given, topic -> named.contains(topic) || matches(topic));
        var byTable = new HashMap<String, String>();
        for (String each : named) {
            if (byTable.put(TableTarget.tableOf(each), each) instanceof String other) {
                throw given.grammar().misused(other + " and " + each + " would both become the table "
                        + TableTarget.tableOf(each) + ": give each its own place");
            }
        }
    }

    private static String dayColumn(Arguments given) {
        if (!given.has("--partition-by")) return null;
        Matcher day = DAY.matcher(given.get("--partition-by", ""));
        if (!day.matches()) throw given.grammar().misused("--partition-by takes day, or 'day(COLUMN)'");
        return day.group(1) == null ? RecordColumns.TIMESTAMP : RecordColumns.nameOf(day.group(1).strip(), false);
    }

    List<String> named() {
        return named;
    }

    /// A pattern leaves out the topics whose names begin with an underscore, as those of the cluster's own do.
    private boolean matches(String topic) {
        return pattern != null && !topic.startsWith("_") && pattern.matcher(topic).matches();
    }

    List<TableTarget> targets(ClusterAdmin admin) {
        Stream<String> found = pattern == null ? Stream.empty()
                : admin.topics().list().stream().map(MetadataResponse.Topic::name).filter(this::matches).sorted();
        return Stream.concat(named.stream(), found).distinct()
                .map(each -> new TableTarget(each, mode, formats.of(each), dayColumn)).toList();
    }
}
