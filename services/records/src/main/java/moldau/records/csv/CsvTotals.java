package moldau.records.csv;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Detects a final row of totals, which would double every sum if it were imported as a record.
///
/// A label such as `Total` is proof enough. A longer label, or an empty first cell, also occurs in ordinary rows. It
/// counts only if no other row has such a cell, and a number in the row equals the sum of its column.
final class CsvTotals {
    private static final String WORDS = "totals?|totale|totaal|sum|summe|gesamt|gesamtsumme|somme|suma";
    private static final Pattern LABEL = Pattern.compile("(?i)(grand )?(" + WORDS + "):?");
    private static final Pattern WITHIN_LABEL =
            Pattern.compile("(?i)\\b(" + WORDS + "|ergebnis|gesamtergebnis|gesamtbetrag|gesamttotal|insgesamt)\\b");

    private final List<CsvColumn> columns;
    private final CsvRow last;
    private final BigDecimal[] sums;
    private final long[] addends;
    /// The column where only the last row so far has a sign of totals (a label, or an empty first cell); -1 for none.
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
        String cell = row.text(index);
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
        return columns.get(index).value(row.line(), row.cell(index)) instanceof BigDecimal number ? number
                : BigDecimal.ZERO;
    }
}
