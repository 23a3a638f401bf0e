package moldau.cli.table;

import java.util.List;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.tables.TableCluster;
import moldau.tables.TableInspection;
import moldau.tables.round.TableStop;
import moldau.tables.round.TopicState;

/// `moldau table resume`, by which a person accepts what has stopped a table.
final class TableResume {
    private TableResume() {}

    static int run(Terminal terminal, Arguments given) {
        String topic = given.onlyWord("a topic");
        return Session.run(terminal, given, topic, cluster -> PlaceOption.use(terminal, given, true, place -> {
            TableInspection table = TableStatus.find(place, topic);
            TopicState state = table.lookAtTopic(new TableCluster(cluster.admin(), cluster.settings()));
            List<TableStop> stops = table.stops(state);
            if (stops.isEmpty()) {
                terminal.out().println("the table of " + topic + " is not stopped");
                return Exit.OK;
            }
            for (TableStop each : stops) {
                boolean needsChoice = each.reason() == TableStop.Cause.OTHER_TOPIC && !given.has("--offsets");
                if (needsChoice || !each.reason().isResumable()) throw PlaceOption.stopped(topic, each);
            }
            boolean isFromEarliest = given.get("--offsets", "same").equals("earliest");
            if (isFromEarliest && table.record().progress().isOf(state)) {
                throw given.grammar().misused("this is the topic that the table has read, so --offsets earliest would"
                        + " add its records twice");
            }
            if (!table.resume(state, isFromEarliest)) {
                throw Failure.of(Exit.FAILED, "M-2271 TABLE_FAILED", "the table has changed meanwhile")
                        .hint("look at it again", "moldau table status");
            }
            stops.forEach(each -> terminal.out().println("accepted: " + Printable.escape(each.getMessage())));
            terminal.out().println("the table of " + topic + " goes on with its writer's next attempt");
            return Exit.OK;
        }));
    }
}
