package moldau.cli.table;

import moldau.base.Amounts;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.tables.round.RowExpiry;

/// `moldau table expire`, which tells a table how long to keep its rows. Its writer removes them. It needs no cluster.
final class TableExpire {
    private static final String AFTER = "--after";
    private static final long KEEP_MS_MIN = 1_000;
    /// A busy writer may commit first.
    private static final int ATTEMPTS = 20;

    private TableExpire() {}

    static int run(Terminal terminal, Arguments given) {
        String topic = given.onlyWord("a topic");
        if (!given.has(AFTER)) throw given.grammar().misused(AFTER + " must name a duration, or never");
        long keepMs = given.get(AFTER, "").equals("never") ? RowExpiry.NEVER
                : TableRun.duration(given, AFTER, RowExpiry.NEVER, KEEP_MS_MIN);
        return PlaceOption.use(terminal, given, true, place -> {
            TableStatus.find(place, topic);
            if (keepMs != RowExpiry.NEVER && !Session.isConfirmed(terminal, given, "This will remove the rows of the"
                    + " table of " + topic + " once they are older than " + Amounts.span(keepMs) + ".")) {
                return Exit.FAILED;
            }
            for (int left = ATTEMPTS; !TableStatus.find(place, topic).keepRowsFor(keepMs); left--) {
                if (left == 0) throw TableStatus.changedMeanwhile();
            }
            terminal.out().println(topic + (keepMs == RowExpiry.NEVER ? ": the table keeps its rows for ever"
                    : ": the table's writer removes the rows that are older than " + Amounts.span(keepMs)));
            return Exit.OK;
        });
    }
}
