package moldau.records.csv;

import java.util.Arrays;
import java.util.List;

/// One row of a CSV file. Its cells lack the spaces around those that had no quotes, unless the file is an export.
final class CsvRow {
    private final long line;
    private final CsvCell[] cells;
    private final int width;

    /// @param line the number of its first line, from 1
    CsvRow(long line, CsvCell[] cells) {
        this.line = line;
        this.cells = cells;
        int end = cells.length;
        while (end > 0 && cells[end - 1].isBlank()) end--;
        this.width = end;
    }

    static CsvRow of(long line, List<String> texts) {
        return new CsvRow(line, texts.stream().map(CsvCell::of).toArray(CsvCell[]::new));
    }

    long line() {
        return line;
    }

    int count() {
        return cells.length;
    }

    CsvCell cell(int index) {
        return cells[index];
    }

    String text(int index) {
        return cells[index].toString();
    }

    List<String> texts() {
        return Arrays.stream(cells).map(CsvCell::toString).toList();
    }

    /// The length of all cells together.
    long chars() {
        long chars = 0;
        for (CsvCell each : cells) chars += each.length();
        return chars;
    }

    /// How many cells are not empty.
    int filled() {
        return (int) Arrays.stream(cells).filter(each -> !each.isBlank()).count();
    }

    /// How many cells there are up to the last one that is not empty.
    int width() {
        return width;
    }

    /// Files that were joined have their header several times, and perhaps a byte-order mark before it.
    boolean repeats(CsvRow header) {
        return cells.length > 1 && cells.length == header.cells.length
                && cells[0].withoutMark().equals(header.cells[0])
                && Arrays.equals(cells, 1, cells.length, header.cells, 1, cells.length);
    }
}
