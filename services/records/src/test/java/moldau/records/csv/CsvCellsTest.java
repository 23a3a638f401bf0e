package moldau.records.csv;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvCellsTest {
    private static int notices(String text, boolean isDeclared) {
        var cells = new CsvCells(true);
        cells.row(List.of(CsvColumns.OFFSET, "a"), List.of(0, text), _ -> isDeclared);
        return cells.notices("--plain").size();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "NA", "007", "-0", "+1", "1.", ".5", " 12e345 ", "1E-5", "-inf", "+NaN", "True",
        "1234567890123456"})
    void aTextThatAProgramMayChangeIsTold(String text) {
        assertEquals(1, notices(text, true));
    }

    @ParameterizedTest
    @ValueSource(strings = {".", "-", "e5", "1e", "1e+", "1.2.3", "1 2", "-true", "2026-03-01", "info"})
    void anyOtherTextIsNot(String text) {
        assertEquals(0, notices(text, false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-12", "123456789012345"})
    void digitsComeBackOnlyByASchema(String text) {
        assertEquals(0, notices(text, true));
        assertEquals(1, notices(text, false));
    }
}
