package moldau.cli.kafka.tool;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import moldau.base.Printable;

/// A table in the format of Kafka's newer tools: each cell is padded to its column's width and followed by a tab.
public final class TabbedTable {
    private final List<String[]> rows = new ArrayList<>();

    public TabbedTable(Object... headings) {
        row(headings);
    }

    public TabbedTable row(Object... cells) {
        String[] row = new String[cells.length];
        for (int i = 0; i < cells.length; i++) row[i] = Printable.escape(String.valueOf(cells[i]));
        rows.add(row);
        return this;
    }

    public void print(PrintStream out) {
        int[] widths = new int[rows.getFirst().length];
        for (String[] row : rows) {
            for (int i = 0; i < row.length; i++) widths[i] = Math.max(widths[i], row[i].length());
        }
        for (String[] row : rows) {
            var line = new StringBuilder();
            for (int i = 0; i < row.length; i++) {
                line.append(row[i]).repeat(" ", widths[i] - row[i].length()).append('\t');
            }
            out.println(line);
        }
    }
}
