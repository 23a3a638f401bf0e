package moldau.records.csv;

import java.math.BigDecimal;
import moldau.records.input.InputProblems;
import moldau.records.value.NumberText;

/// The types of the cells in a column of an export that no schema declares. Each cell shows its own type, but a program
/// that has saved the export has dropped the quotes that tell a text from a number.
final class ExportedColumn {
    private boolean hasNumbers;
    private boolean hasBooleans;
    private boolean hasTexts;
    /// An export puts digits such as `01067` in quotes, so without them the digits around it were texts too.
    private boolean hasLostQuotes;

    /// @param isMarked whether quotes or an apostrophe make it a text
    void see(String cell, boolean isMarked) {
        if (!isMarked && NumberText.notFinite(cell) != null) return;
        Object value = ExportedCell.value(cell, isMarked);
        hasNumbers |= value instanceof BigDecimal;
        hasBooleans |= value instanceof Boolean;
        hasTexts |= value instanceof String;
        hasLostQuotes |= !isMarked && value instanceof String && cell.startsWith("0") && NumberText.isDigits(cell);
    }

    /// As [ExportedCell#value]. A word such as `inf` is a number in a column of numbers.
    Object value(String cell, boolean isMarked) {
        return !isMarked && hasNumbers && !hasTexts && NumberText.notFinite(cell) instanceof Double number ? number
                : ExportedCell.value(cell, isMarked || hasLostQuotes && !cell.isEmpty());
    }

    /// @return null unless the column mixes texts with what may have been texts
    String notice(String name) {
        if (!hasTexts || hasLostQuotes || !hasNumbers && !hasBooleans) return null;
        return "column " + InputProblems.quoted(name) + " has both texts and " + (hasNumbers ? "numbers" : "booleans")
                + "; if all are texts, add --text-columns " + InputProblems.quoted(name);
    }
}
