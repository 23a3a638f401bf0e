package moldau.records.csv;

import java.math.BigDecimal;
import moldau.base.failure.Failure;
import moldau.records.input.InputProblems;
import moldau.records.value.NumberText;

/// The types of the cells in a column of an export that no schema declares. Each cell shows its own type, but a program
/// that has saved the export has dropped the quotes that tell a text from a number.
final class ExportedColumn {
    private final ScalarKinds kinds = new ScalarKinds();
    /// An export puts digits such as `01067` in quotes, so without them the digits around it were texts too.
    private boolean hasLostQuotes;
    /// The first number or boolean, and its line.
    private String firstTyped;
    private long firstTypedLine;

    /// @param isMarked whether quotes or an apostrophe make it a text
    void see(long line, String cell, boolean isMarked) {
        if (!isMarked && NumberText.notFinite(cell) != null) return;
        Object value = ExportedCell.value(cell, isMarked);
        kinds.see(value);
        hasLostQuotes |= !isMarked && value instanceof String && cell.startsWith("0") && NumberText.isDigits(cell);
        if (firstTyped == null && (value instanceof BigDecimal || value instanceof Boolean)) {
            firstTyped = cell;
            firstTypedLine = line;
        }
    }

    /// As [ExportedCell#value]. A word such as `inf` is a number in a column of numbers.
    Object value(String cell, boolean isMarked) {
        return !isMarked && kinds.hasNumbersAndNoTexts() && NumberText.notFinite(cell) instanceof Double number ? number
                : ExportedCell.value(cell, isMarked || hasLostQuotes && !cell.isEmpty());
    }

    /// Whether the column mixes types, unless its numbers and booleans are texts that have lost their quotes.
    boolean seemsMixed() {
        return kinds.areMixed() && !hasLostQuotes;
    }

    /// The refusal of a column that [#seemsMixed], in a file whose quotes may have been dropped.
    Failure doubt(String name) {
        String column = InputProblems.quoted(name);
        return InputProblems.at(firstTypedLine, InputProblems.quoted(firstTyped) + " in column " + column
                        + " may be a text that has lost its quotes, because the column also has other types")
                .hint("if all its cells are texts", "--text-columns " + column)
                .hint("if each has its own type", "--mixed-columns " + column);
    }
}
