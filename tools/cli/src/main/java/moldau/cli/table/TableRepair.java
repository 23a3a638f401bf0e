package moldau.cli.table;

import moldau.base.Amounts;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.session.RegistryOption;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.tables.rows.RecordFormat;

/// `moldau table repair`, which reads the rows with errors again from their bytes.
final class TableRepair {
    private TableRepair() {}

    static int run(Terminal terminal, Arguments given) {
        String topic = given.onlyWord("a topic");
        RecordFormat format = new FormatOptions(terminal, given, topic::equals).of(topic);
        return Session.run(terminal, given, topic, cluster -> PlaceOption.use(terminal, given, true,
                place -> WorkOptions.edit(given, place, topic, edits -> {
                    TableStatus.find(place, topic);
                    long repaired = edits.repair(format, RegistryOption.open(terminal, given, cluster));
                    terminal.out().println(topic + ": repaired " + Amounts.many(repaired, "row") + "; "
                            + Amounts.many(edits.rowsWithErrors(), "row") + " with errors left");
                    return Exit.OK;
                })));
    }
}
