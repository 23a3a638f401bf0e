package moldau.records.csv;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OrdinaryTextTest {
    /// The characters up to here include the digits and letters of full width.
    private static final char LAST_CHAR = '\uff5a';

    /// Whether one of the rules that an ordinary text is spared would have applied.
    private static boolean meetsRule(String text) {
        boolean hasSyntax = text.chars().anyMatch(each -> "\",;\t\r\n".indexOf(each) >= 0);
        return CsvLine.isFormula(text) || ExportedCell.holdsStructure(text) || CsvCells.looksMissing(text)
                || CsvCells.looksTyped(text) || !hasSyntax && CsvLine.needsQuotes(text);
    }

    private static void assertNoRuleIsSkipped(String text) {
        assertFalse(OrdinaryText.is(text) && meetsRule(text), text);
    }

    @Test
    void noTextWithAMeaningIsOrdinaryWhateverItsEndsAre() {
        var texts = new ArrayList<>(List.of("inf", "infinity", "-infinity", "1234567890", "123456789e10", "=SUM(A1:A9)",
                "[1234567890]", "false     ", "some long words"));
        texts.addAll(CsvCells.MISSING);
        texts.addAll(List.of(CsvLine.TYPED_WORDS));

        for (String text : texts) {
            assertNoRuleIsSkipped(text);
            for (char each = 0; each <= LAST_CHAR && !text.isEmpty(); each++) {
                assertNoRuleIsSkipped(each + text.substring(1));
                assertNoRuleIsSkipped(text.substring(0, text.length() - 1) + each);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DE", "customer-17", "Žďár nad Sázavou", "東京都", "2026-03-01T08:00:00Z", "no thank you"})
    void usualTextsAreOrdinary(String text) {
        assertTrue(OrdinaryText.is(text));
    }
}
