package moldau.records.csv;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.base.Printable;

/// Writes the rows of one CSV file, and keeps count of the cells that a reader will not get as they were. A program
/// that guesses types, such as pandas, ignores the quotes that mark a text.
public final class CsvCells {
    private static final int NAMED_MAX = 8;
    /// A double holds any number of this many digits.
    static final int EXACT_DIGITS = 15;
    /// What pandas takes for a missing value.
    private static final Set<String> MISSING = Set.of("", "NA", "N/A", "n/a", "#N/A", "#N/A N/A", "#NA", "<NA>", "NULL",
            "null", "None", "NaN", "nan", "-NaN", "-nan", "1.#IND", "-1.#IND", "1.#QNAN", "-1.#QNAN");
    private static final Pattern TYPED = Pattern.compile(
            "(?i)\\s*(?:[-+]?(?:(?:\\d+\\.?\\d*|\\.\\d+)(?:e[-+]?\\d+)?|inf(?:inity)?|nan)|true|false)\\s*");
    private static final Pattern WHOLE = Pattern.compile("0|-?[1-9]\\d{0,14}");

    /// What one column has had so far.
    private static final class Column {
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
    }

    private final boolean isPlain;
    private final Map<String, Column> columns = new LinkedHashMap<>();
    private boolean isForImport;

    /// @param isPlain whether no text gets an apostrophe
    public CsvCells(boolean isPlain) {
        this.isPlain = isPlain;
    }

    static boolean looksMissing(Object cell) {
        return cell == null || cell instanceof String text && MISSING.contains(text);
    }

    public String header(List<String> names) {
        return CsvLine.of(names, isPlain);
    }

    /// @param cells as [CsvLine] takes them
    /// @param isDeclared whether a schema gives the field of this name its type when it is imported
    public String row(List<String> names, List<?> cells, Predicate<String> isDeclared) {
        // An import recognizes an export by its offsets, and only then looks for the marks of texts.
        isForImport = names.contains(CsvColumns.OFFSET);
        int value = names.indexOf(CsvColumns.VALUE);
        boolean keepsNaN = names.contains(CsvColumns.NONFINITE) || value >= 0 && cells.get(value) != null;
        var written = new ArrayList<>(cells.size());
        for (Object each : cells) {
            String name = names.get(written.size());
            boolean isField = !CsvColumns.isReserved(name);
            Column column = columns.computeIfAbsent(name, _ -> new Column());
            written.add(each instanceof String text ? marked(column, text, isForImport && isField) : each);
            boolean isData = isField || name.equals(CsvColumns.KEY) || name.equals(CsvColumns.VALUE);
            if (isForImport && isData) see(column, each, !isField || isDeclared.test(name));
            if (!keepsNaN && each instanceof Double number && number.isNaN()) column.unnamedNaNs++;
        }
        return CsvLine.of(written, isPlain);
    }

    private Object marked(Column column, String text, boolean isMarkedIfJson) {
        boolean holdsJson = isMarkedIfJson && ExportedCell.holdsStructure(text);
        if (!isPlain && (holdsJson || CsvLine.isFormula(text))) column.guarded++;
        if (isPlain && (holdsJson || text.startsWith("'") && CsvLine.isFormula(text))) column.doubtfulTexts++;
        return isMarkedIfJson && !(isPlain && holdsJson) ? ExportedCell.of(text) : text;
    }

    private void see(Column column, Object cell, boolean isDeclared) {
        switch (cell) {
            case null -> column.hasGaps = true;
            case String text when !isPlain && CsvLine.isFormula(text) -> { }
            case String text when isDeclared && WHOLE.matcher(text).matches() -> column.wholeTexts++;
            case String text when looksMissing(text) || TYPED.matcher(text).matches() -> column.doubtfulTexts++;
            case BigDecimal number when number.scale() <= 0 && number.precision() - number.scale() > EXACT_DIGITS ->
                    column.longNumbers++;
            case BigDecimal number when number.scale() <= 0 -> column.wholeNumbers += isDeclared ? 0 : 1;
            case BigDecimal number -> {
                column.hasFractions = true;
                if (isRounded(number)) column.longNumbers++;
            }
            case Double _, CsvLine.Spelled _ -> column.hasFractions = true;
            default -> { }
        }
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
