package moldau.cli.table;

import java.util.List;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.tables.TableCluster;
import moldau.tables.TableInspection;
import moldau.tables.round.TableProgress;
import moldau.tables.round.TableStop;
import moldau.tables.round.TopicState;

/// `moldau table resume`, by which a person accepts what has stopped a table. It accepts only the cause that the writer
/// and `moldau table status` have named, and then names the next one.
final class TableResume {
    static final String OFFSETS = "--offsets";
    static final String COLUMN = "--column";

    private TableResume() {}

    static int run(Terminal terminal, Arguments given) {
        String topic = given.onlyWord("a topic");
        return Session.run(terminal, given, topic, cluster -> PlaceOption.use(terminal, given, true, place -> {
            var source = new TableCluster(cluster.admin(), cluster.settings());
            TableInspection table = TableStatus.find(place, topic);
            TopicState state = table.lookAtTopic(source);
            List<TableStop> stops = table.stops(state);
            if (stops.isEmpty()) {
                terminal.out().println("the table of " + topic + " is not stopped");
                return Exit.OK;
            }
            TableStop first = stops.getFirst();
            if (!table.resume(state, first, answer(given, topic, first))) throw TableStatus.changedMeanwhile();
            stops.stream().filter(each -> each == first || each.reason() == first.reason() && isOfPartition(each))
                    .forEach(each -> terminal.out().println("accepted: " + Printable.escape(each.getMessage())));
            TableInspection later = TableStatus.find(place, topic);
            for (TableStop each : later.stops(later.lookAtTopic(source))) throw PlaceOption.stopped(topic, each);
            terminal.out().println("the table of " + topic + " goes on with its writer's next attempt");
            return Exit.OK;
        }));
    }

    private static boolean isOfPartition(TableStop stop) {
        return stop.reason() == TableStop.Cause.GAP || stop.reason() == TableStop.Cause.TRUNCATED_LOG;
    }

    /// Returns null if the stop asks no question.
    private static String answer(Arguments given, String topic, TableStop stop) {
        String question = switch (stop.reason()) {
            case OTHER_TOPIC -> OFFSETS;
            case SOURCE_COLUMN -> COLUMN;
            default -> null;
        };
        if (!stop.reason().isResumable() || question != null && !given.has(question)) {
            throw PlaceOption.stopped(topic, stop);
        }
        if (!OFFSETS.equals(question) && given.get(OFFSETS, "").equals(TableProgress.FROM_EARLIEST)) {
            throw given.grammar().misused("this is the topic that the table has read, so --offsets earliest would"
                    + " add its records twice");
        }
        if (!COLUMN.equals(question) && given.has(COLUMN)) throw PlaceOption.stopped(topic, stop);
        return question == null ? null : given.get(question, "");
    }
}
