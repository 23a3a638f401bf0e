package moldau.records.csv;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import moldau.base.Printable;
import moldau.records.value.NumberText;

/// Writes the rows of one CSV file, and keeps count of the cells that a reader will not get as they were. A program
/// that guesses types, such as pandas, ignores the quotes that mark a text.
public final class CsvCells {
    private static final int NAMED_MAX = 8;
    /// A double holds any number of this many digits.
    static final int EXACT_DIGITS = 15;
    /// What pandas takes for a missing value.
    static final Set<String> MISSING = Set.of("", "NA", "N/A", "n/a", "#N/A", "#N/A N/A", "#NA", "<NA>", "NULL",
            "null", "None", "NaN", "nan", "-NaN", "-nan", "1.#IND", "-1.#IND", "1.#QNAN", "-1.#QNAN");
    private static final int MISSING_CHARS_MAX = MISSING.stream().mapToInt(String::length).max().orElseThrow();

    /// What one column has had so far.
    private static final class Column {
        private final String name;
        private final boolean isField;
        /// Whether an import takes its cells for a field, the key or the value.
        private final boolean isData;
        private final ScalarKinds kinds = new ScalarKinds();
        private long guarded;
        /// Texts that a program or the import may take for something else.
        private long doubtfulTexts;
        /// Texts of digits that come back as they were, unless an empty cell makes their column one of floats.
        private long wholeTexts;
        /// Only those that no schema makes whole again.
        private long wholeNumbers;
        private long longNumbers;
        /// Cells with NaN that no other column of their row brings back.
        private long unnamedNaNs;
        private boolean hasGaps;
        private boolean hasFractions;

        Column(String name) {
            this.name = name;
            isField = !CsvColumns.isReserved(name);
            isData = isField || name.equals(CsvColumns.KEY) || name.equals(CsvColumns.VALUE);
        }
    }

    private final boolean isPlain;
    private final Map<String, Column> columns = new LinkedHashMap<>();
    /// The very list that has named the cells of the last row, and what follows from it.
    private List<String> lastNames;
    private Column[] inOrder;
    private boolean isForImport;
    private boolean hasNonfinite;
    private int valueIndex;
    private boolean hasMixedColumn;
    private boolean hasShownQuotes;

    /// @param isPlain whether no text gets an apostrophe
    public CsvCells(boolean isPlain) {
        this.isPlain = isPlain;
    }

    static boolean looksMissing(Object cell) {
        return cell == null || cell instanceof String text && text.length() <= MISSING_CHARS_MAX
                && MISSING.contains(text);
    }

    /// Begins the file. The rows before were only counted.
    public String header(List<String> names) {
        hasShownQuotes = false;
        return CsvLine.of(names.toArray(), isPlain);
    }

    /// @param names is never changed, and is best the same object for all rows
    /// @param cells as [CsvLine] takes them
    /// @param isDeclared whether a schema gives the field at this index its type when it is imported
    public String row(List<String> names, List<?> cells, IntPredicate isDeclared) {
        if (names != lastNames) arrange(names);
        boolean keepsNaN = hasNonfinite || valueIndex >= 0 && cells.get(valueIndex) != null;
        var written = new Object[cells.size()];
        for (int i = 0; i < written.length; i++) {
            Column column = inOrder[i];
            Object each = cells.get(i);
            written[i] = each instanceof String text ? marked(column, text) : each;
            if (isForImport && column.isData) see(i, each, isDeclared);
            if (!keepsNaN && each instanceof Double number && number.isNaN()) column.unnamedNaNs++;
        }
        if (hasMixedColumn && !hasShownQuotes) hasShownQuotes = quoteNeedlessly(written);
        return CsvLine.of(written, isPlain);
    }

    /// An import believes that a number among texts is a number only if the file shows that no program has dropped its
    /// quotes. So a file with such a column has one text in quotes that needs none, which is usually a timestamp.
    ///
    /// @return false if the row has no text for that
    private static boolean quoteNeedlessly(Object[] cells) {
        for (int i = 0; i < cells.length; i++) {
            if (cells[i] instanceof String text && ExportedCell.losesQuotes(text) && !CsvLine.isFormula(text)) {
                cells[i] = new CsvLine.Spelled('"' + text + '"');
                return true;
            }
        }
        return false;
    }

    private void arrange(List<String> names) {
        lastNames = names;
        inOrder = names.stream().map(each -> columns.computeIfAbsent(each, Column::new)).toArray(Column[]::new);
        // An import recognizes an export by its offsets, and only then looks for the marks of texts.
        isForImport = names.contains(CsvColumns.OFFSET);
        hasNonfinite = names.contains(CsvColumns.NONFINITE);
        valueIndex = names.indexOf(CsvColumns.VALUE);
    }

    private Object marked(Column column, String text) {
        boolean isMarkedIfJson = isForImport && column.isField;
        if (OrdinaryText.is(text)) return isMarkedIfJson ? ExportedCell.withoutZeros(text) : text;
        boolean holdsJson = isMarkedIfJson && ExportedCell.holdsStructure(text);
        if (!isPlain && (holdsJson || CsvLine.isFormula(text))) column.guarded++;
        if (isPlain && (holdsJson || text.startsWith("'") && CsvLine.isFormula(text))) column.doubtfulTexts++;
        return isMarkedIfJson && !(isPlain && holdsJson) ? ExportedCell.of(text) : text;
    }

    private void see(int index, Object cell, IntPredicate isDeclared) {
        Column column = inOrder[index];
        column.kinds.see(cell);
        hasMixedColumn |= column.isField && column.kinds.areMixed();
        if (cell == null) column.hasGaps = true;
        else if (cell instanceof String text) seeText(index, text, isDeclared);
        else if (cell instanceof BigDecimal number) seeNumber(index, number, isDeclared);
        else if (cell instanceof Double || cell instanceof CsvLine.Spelled) column.hasFractions = true;
    }

    private void seeText(int index, String text, IntPredicate isDeclared) {
        if (OrdinaryText.is(text)) return;
        if (!looksMissing(text) && !looksTyped(text) || !isPlain && CsvLine.isFormula(text)) return;
        Column column = inOrder[index];
        if (isExactlyWhole(text) && (!column.isField || isDeclared.test(index))) column.wholeTexts++;
        else column.doubtfulTexts++;
    }

    private void seeNumber(int index, BigDecimal number, IntPredicate isDeclared) {
        Column column = inOrder[index];
        if (number.scale() > 0) {
            column.hasFractions = true;
            if (isRounded(number)) column.longNumbers++;
        } else if (number.precision() - number.scale() > EXACT_DIGITS) {
            column.longNumbers++;
        } else if (column.isField && !isDeclared.test(index)) {
            column.wholeNumbers++;
        }
    }

    /// Whether a program that guesses types takes the text for a number or a boolean.
    static boolean looksTyped(String text) {
        String word = text.trim();
        int start = afterSign(word, 0);
        int end = start + NumberText.digitsAt(word, start);
        boolean hasPoint = word.startsWith(".", end);
        if (hasPoint) end += 1 + NumberText.digitsAt(word, end + 1);
        if (end - start == (hasPoint ? 1 : 0)) {
            return word.equalsIgnoreCase("true") || word.equalsIgnoreCase("false")
                    || NumberText.notFinite(word) != null || word.substring(start).equalsIgnoreCase("nan");
        }
        if (end == word.length()) return true;
        boolean hasExponent = word.charAt(end) == 'e' || word.charAt(end) == 'E';
        return hasExponent && NumberText.isDigits(word.substring(afterSign(word, end + 1)));
    }

    private static int afterSign(String text, int index) {
        return text.startsWith("-", index) || text.startsWith("+", index) ? index + 1 : index;
    }

    /// Whether the text is a whole number that comes back from a double with the very same characters.
    private static boolean isExactlyWhole(String text) {
        String digits = text.startsWith("-") ? text.substring(1) : text;
        return text.equals("0")
                || NumberText.isDigits(digits) && digits.length() <= EXACT_DIGITS && !digits.startsWith("0");
    }

    private static boolean isRounded(BigDecimal number) {
        if (number.precision() <= EXACT_DIGITS) return false;
        double near = number.doubleValue();
        return Double.isInfinite(near) || BigDecimal.valueOf(near).compareTo(number) != 0;
    }

    /// Sentences about the rows so far.
    ///
    /// @param plainOption how the user asks for a plain file
    public List<String> notices(String plainOption) {
        var notices = new ArrayList<String>();
        add(notices, "texts that got an apostrophe in front, so that spreadsheets run no formula and an import keeps"
                + " them as text", each -> each.guarded, plainOption + " writes them unchanged");
        if (!isForImport) return notices;
        add(notices, "texts that a program which guesses types may change, because they look like numbers, booleans or"
                        + " missing values", each -> each.doubtfulTexts + (each.hasGaps ? each.wholeTexts : 0),
                "read these columns as text, and import them with --text-columns");
        add(notices, "whole numbers that pandas turns into floats, because their column has empty cells",
                each -> each.hasGaps && !each.hasFractions ? each.wholeNumbers : 0, "read these columns as Int64");
        add(notices, "numbers that a program rounds if it reads them as floats", each -> each.longNumbers,
                "read these columns as integers, decimals or text");
        add(notices, "cells with NaN, which pandas saves as empty ones", each -> each.unnamedNaNs,
                isPlain ? "save them with na_rep='NaN'" : plainOption + " adds a column that brings them back");
        return notices;
    }

    private void add(List<String> notices, String what, ToLongFunction<Column> count, String remedy) {
        List<String> names = columns.keySet().stream().filter(it -> count.applyAsLong(columns.get(it)) > 0).toList();
        if (names.isEmpty()) return;
        notices.add(what + ": " + columns.values().stream().mapToLong(count).sum() + ", in "
                + names.stream().limit(NAMED_MAX).map(each -> "'" + Printable.escape(each) + "'")
                        .collect(Collectors.joining(", "))
                + (names.size() > NAMED_MAX ? " and " + (names.size() - NAMED_MAX) + " more columns" : "")
                + "; " + remedy);
    }
}
