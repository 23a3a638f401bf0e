package moldau.records.csv;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import moldau.base.failure.Failure;
import moldau.records.input.InputProblems;

/// Where the table is in a file: what separates its cells, and which row has its column names.
///
/// @param header if the names come from the command line, its line is the one before the first row
record CsvLayout(char separator, CsvRow header) {
    /// The candidate separators, in tie-break order. The comma is last, because it also occurs in texts and numbers.
    private static final String SEPARATORS = "\t;|,";
    private static final int SAMPLE_ROWS = 100;
    private static final int SAMPLE_CHARS = 1 << 20;
    private static final Pattern NUMBER_OR_TIME = Pattern.compile("[-+]?\\d[\\d.,:/T -]*Z?");
    private static final Pattern STRAY_QUOTE = Pattern.compile("[" + SEPARATORS + "]\"");
    /// A column name as programs write it.
    private static final Pattern NAME = Pattern.compile("[a-z][a-z_]*");
    private static final Pattern DATED = Pattern.compile("(?i)\\d{4}-\\d\\d|\\d[./]\\d\\d?[./]\\d\\d"
            + "|\\b(?:q[1-4]|(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*)[ \\d,]* \\d{4}\\b");

    /// @param notice is told of lines that are skipped
    /// @return null if the file has no rows
    static CsvLayout of(CsvText text, CsvOptions options, Consumer<String> notice) throws IOException {
        char declared = CsvRows.declaredSeparator(text);
        char separator = options.separator() != 0 ? options.separator() : declared;
        if (separator == 0) separator = detectSeparator(text, options.headerLine());
        int firstLine = Math.max(options.headerLine(), declared == 0 ? 1 : 2);
        if (!options.names().isEmpty()) {
            return new CsvLayout(separator, CsvRow.of(firstLine - 1, options.names()));
        }
        List<CsvRow> sample = sample(text, separator, firstLine);
        if (options.headerLine() > 0 && (sample.isEmpty() || sample.getFirst().line() != options.headerLine())) {
            throw InputProblems.at(options.headerLine(), "--header-line names this line, but no row begins in it");
        }
        if (sample.isEmpty()) return null;
        if (sample.getFirst().text(0).startsWith("```")) {
            throw InputProblems.at(sample.getFirst().line(),
                    "this is the fence of a code block in Markdown, and no CSV; remove it, and the closing one");
        }
        CsvRow header = options.headerLine() > 0 ? sample.getFirst() : findHeader(sample);
        if (header != sample.getFirst()) {
            notice.accept("the column names are in line " + header.line() + "; the lines before it are skipped");
        }
        return new CsvLayout(separator, header);
    }

    /// The separator that splits the most rows into one and the same number of cells.
    private static char detectSeparator(CsvText text, int firstLine) throws IOException {
        char best = ',';
        long bestCount = 0;
        for (char each : SEPARATORS.toCharArray()) {
            List<CsvRow> rows = sample(text, each, firstLine);
            long count = rows.stream().filter(row -> row.count() > 1 && !hasStrayQuote(row))
                    .collect(Collectors.groupingBy(row -> row.count(), Collectors.counting()))
                    .entrySet().stream().map(Map.Entry::getValue).max(Comparator.naturalOrder()).orElse(0L);
            // A file of one column may have this character in a few of its texts.
            if (count > bestCount && (count > 1 || rows.size() == 1 || rows.getFirst().count() > 1)) {
                best = each;
                bestCount = count;
            }
        }
        return best;
    }

    /// Whether the row looks as if a quoted cell was split at the wrong character.
    private static boolean hasStrayQuote(CsvRow row) {
        for (int i = 0; i < row.count(); i++) {
            if (!row.cell(i).isQuoted() && STRAY_QUOTE.matcher(row.text(i)).find()) return true;
        }
        return false;
    }

    private static List<CsvRow> sample(CsvText text, char separator, int firstLine) throws IOException {
        var sample = new ArrayList<CsvRow>();
        try (var rows = new CsvRows(text, separator, false, false)) {
            long chars = 0;
            for (CsvRow row; sample.size() < SAMPLE_ROWS && chars < SAMPLE_CHARS && (row = rows.next()) != null; ) {
                if (row.line() < firstLine) continue;
                sample.add(row);
                chars += row.texts().stream().mapToInt(String::length).sum();
            }
        } catch (Failure unreadable) {
            // With a wrong separator the rest may be unreadable. With the right one, reading all rows reports it.
            if (sample.isEmpty()) throw unreadable;
        }
        return sample;
    }

    /// The first row that is neither a title nor a comment.
    private static CsvRow findHeader(List<CsvRow> sample) {
        int usual = usualFilling(sample);
        CsvRow doubtful = null;
        for (CsvRow row : sample) {
            // The fields of an export may have any names.
            if (row.texts().contains(CsvColumns.OFFSET)) return row;
            boolean isComment = row.text(0).matches("(?s)#(\\s.*)?") && row.filled() != usual;
            if (isComment) continue;
            // Data frames leave the name of their index column empty.
            int named = row.filled() + (row.text(0).isEmpty() ? 1 : 0);
            if (usual > 1 && row.filled() <= Math.max(1, usual / 2)) {
                // A spreadsheet pads a title to the width of the table, but fills only one cell, or one after a label.
                boolean isTitle = row.filled() == 1 && named < usual && !row.text(0).matches("\\d+")
                        || row.text(0).endsWith(":");
                if (!isTitle && doubtful == null && row.count() >= usual) doubtful = row;
                continue;
            }
            if (doubtful != null) throw titleOrHeader(doubtful, row);
            if (named < usual) throw noHeader(row, "it has " + row.filled() + " names for " + usual + " columns");
            for (String each : row.texts()) {
                if (!NUMBER_OR_TIME.matcher(each).matches()) continue;
                throw noHeader(row, InputProblems.quoted(each) + " looks like data");
            }
            List<CsvRow> below = sample.subList(sample.indexOf(row) + 1, sample.size());
            if (isTitleAbove(row, below)) throw titleOrHeader(row, below.getFirst());
            return row;
        }
        throw noHeader(sample.getFirst(), "it looks like a comment");
    }

    /// Whether a full-width row is more likely a title than the header. In a file with numeric columns, a wrong guess
    /// is caught later, when the real header is rejected as a row of units. With only text columns, it is not.
    private static boolean isTitleAbove(CsvRow row, List<CsvRow> below) {
        if (below.size() < 2 || row.count() < 2) return false;
        if (!below.getFirst().texts().stream().allMatch(each -> each.matches("\\D+"))) return false;
        long next = below.getFirst().line();
        boolean standsApart = next > row.line() + 1 && below.get(1).line() == next + 1
                && row.texts().stream().noneMatch(each -> each.contains("\n"));
        boolean isLabel = row.text(0).endsWith(":") && !row.texts().getLast().endsWith(":");
        boolean onlyNextHasNames = hasOnlyNames(below.getFirst()) && below.size() > 2 && !hasOnlyNames(row)
                && below.stream().skip(1).flatMap(each -> each.texts().stream()).noneMatch(NAME.asMatchPredicate());
        return standsApart || isLabel || onlyNextHasNames || row.texts().stream().anyMatch(DATED.asPredicate());
    }

    private static boolean hasOnlyNames(CsvRow row) {
        return row.texts().stream().allMatch(NAME.asMatchPredicate());
    }

    /// The largest number of filled cells among the rows that have the most common number of cells.
    private static int usualFilling(List<CsvRow> sample) {
        int size = sample.stream().collect(Collectors.groupingBy(row -> row.count(), Collectors.counting()))
                .entrySet().stream()
                .max(Map.Entry.<Integer, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .orElseThrow().getKey();
        return sample.stream().filter(row -> row.count() == size).mapToInt(CsvRow::filled).max().orElseThrow();
    }

    private static Failure titleOrHeader(CsvRow row, CsvRow next) {
        return InputProblems.at(row.line(), "this row may be a title, or the column names")
                .hint("if it is a title", "--header-line " + next.line())
                .hint("if it has the column names", "--header-line " + row.line());
    }

    private static Failure noHeader(CsvRow row, String why) {
        return InputProblems.at(row.line(), "this row does not look like the column names: " + why)
                .hint("to say which line has them", "--header-line " + row.line())
                .hint("if the file has none", "--columns NAME,NAME,...")
                .hint("if its cells are split wrongly", "--separator ';'");
    }

    /// The column names. A column without a name is called by its position, such as `column1`.
    List<String> names() {
        var names = new ArrayList<String>();
        var seen = new HashSet<String>();
        for (String cell : header.texts().subList(0, header.width())) {
            String name = cell.isBlank() ? "column" + (names.size() + 1) : CsvLine.original(cell.strip());
            if (!seen.add(name)) {
                throw InputProblems.at(Math.max(1, header.line()),
                                "two columns are called " + InputProblems.quoted(name))
                        .hint("to import both", "rename one of them");
            }
            names.add(name);
        }
        return names;
    }
}
