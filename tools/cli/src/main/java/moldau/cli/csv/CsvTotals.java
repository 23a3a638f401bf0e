package moldau.cli.csv;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Finds out whether the last row of a table holds the totals of the others, and would double each sum as a record.
///
/// A label such as `Total` is proof enough. A longer label, or an empty first cell, also occurs in ordinary rows. It
/// counts only if no other row has the like, and a number of the row is the sum of its column.
final class CsvTotals {
    private static final String WORDS = "totals?|totale|totaal|sum|summe|gesamt|gesamtsumme|somme|suma";
    private static final Pattern LABEL = Pattern.compile("(?i)(grand )?(" + WORDS + "):?");
    private static final Pattern WITHIN_LABEL =
            Pattern.compile("(?i)\\b(" + WORDS + "|ergebnis|gesamtergebnis|gesamtbetrag|gesamttotal|insgesamt)\\b");

    private final List<CsvColumn> columns;
    private final CsvRow last;
    private final BigDecimal[] sums;
    private final long[] addends;
    /// The column in which the last row differs from those seen so far as a row of totals does; -1 for none.
    private int marked;

    /// @param columns with their types settled
    CsvTotals(List<CsvColumn> columns, CsvRow last) {
        this.columns = columns;
        this.last = last;
        sums = new BigDecimal[columns.size()];
        Arrays.fill(sums, BigDecimal.ZERO);
        addends = new long[columns.size()];
        marked = IntStream.range(0, columns.size()).filter(i -> isMarked(last, i)).findFirst().orElse(-1);
    }

    static boolean isLabel(String cell) {
        return LABEL.matcher(cell).matches();
    }

    private static boolean isMarked(CsvRow row, int index) {
        String cell = row.cells().get(index);
        return index == 0 && cell.isBlank() || WITHIN_LABEL.matcher(cell).find();
    }

    /// Whether the last row may still turn out to hold totals.
    boolean isSuspect() {
        return marked >= 0;
    }

    void see(CsvRow row) {
        if (!isSuspect() || row.line() == last.line()) return;
        if (isMarked(row, marked)) marked = -1;
        for (int i = 0; i < sums.length; i++) {
            BigDecimal number = number(row, i);
            sums[i] = sums[i].add(number);
            if (number.signum() != 0) addends[i]++;
        }
    }

    /// @return the name of a column whose sum the last row has, after all rows were seen; null for none
    String summedColumn() {
        for (int i = 0; i < sums.length && isSuspect(); i++) {
            boolean isSum = addends[i] > 1 && sums[i].signum() != 0 && sums[i].compareTo(number(last, i)) == 0;
            if (isSum) return columns.get(i).name;
        }
        return null;
    }

    private BigDecimal number(CsvRow row, int index) {
        return columns.get(index).value(row.line(), row.cells().get(index)) instanceof BigDecimal number ? number
                : BigDecimal.ZERO;
    }
}
