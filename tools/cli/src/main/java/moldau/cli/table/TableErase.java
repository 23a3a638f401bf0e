package moldau.cli.table;

import moldau.base.Amounts;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.tables.round.SnapshotExpiry;

/// `moldau table erase`, which takes the rows of a key out of a table's files. It needs no cluster.
final class TableErase {
    private TableErase() {}

    static int run(Terminal terminal, Arguments given) {
        String topic = given.onlyWord("a topic");
        if (!given.has("--key")) throw given.grammar().misused("--key must name the key to erase");
        String key = given.get("--key", "");
        return PlaceOption.use(terminal, given, true, place -> WorkOptions.edit(given, place, topic, edits -> {
            SnapshotExpiry snapshots = TableStatus.find(place, topic).snapshotExpiry();
            if (!Session.isConfirmed(terminal, given, "This will remove all rows of the key " + Printable.escape(key)
                    + " from the table of " + topic + ".")) {
                return Exit.FAILED;
            }
            long rows = edits.erase(key);
            if (rows < 0) {
                throw Failure.of(Exit.NOT_FOUND, "M-2273 NO_SUCH_KEY",
                                "no file of the table has the key " + Printable.escape(key))
                        .hint("spell it", "as the column _key does");
            }
            terminal.out().println(topic + ": erased " + Amounts.many(rows, "row"));
            terminal.out().println(snapshots.isEnabled()
                    ? "earlier snapshots have them until the writer expires these, in "
                            + Amounts.span(snapshots.keepMs()) + " or after its --keep-snapshots"
                    : "earlier snapshots have them, and the table's property gc.enabled keeps these from expiring");
            return Exit.OK;
        }));
    }
}
