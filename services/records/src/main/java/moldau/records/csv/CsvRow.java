package moldau.records.csv;

import java.util.BitSet;
import java.util.List;

/// One row of a CSV file.
///
/// @param line the number of its first line, from 1
/// @param cells without the spaces around those that had no quotes, unless the file is an export
/// @param quoted the indexes of the cells that had quotes
record CsvRow(long line, List<String> cells, BitSet quoted) {
    String cell(int index) {
        return cells.get(index);
    }

    /// How many cells are not empty.
    int filled() {
        return (int) cells.stream().filter(each -> !each.isBlank()).count();
    }

    /// How many cells there are up to the last one that is not empty.
    int width() {
        int width = cells.size();
        while (width > 0 && cells.get(width - 1).isBlank()) width--;
        return width;
    }
}
