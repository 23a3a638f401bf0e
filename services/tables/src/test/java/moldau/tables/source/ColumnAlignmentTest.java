package moldau.tables.source;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColumnAlignmentTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a b | a b c | true | {a=a, b=b} | []
            a b c | a c | true | {a=a, c=c} | []
            a b c | a x c | true | {a=a, c=c, x=b} | []
            a b c | a c b | true | {a=a, c=c} | []
            a b c | a c b | false | {a=a, b=b, c=c} | []
            a b | a x b | true | {a=a} | [b x]
            a b | a x b | false | {a=a, b=b} | []
            a b c | a old c b | true | {a=a, c=c, old=b} | []
            a b c | a c x | true | {a=a, c=c} | []
            a b c | a c x | false | {a=a, c=c} | [b x]
            a b | a x | true | {a=a} | [b x]
            a b c d | a x d | true | {a=a} | [b x, c x]
            a __op | a b __op | true | {__op=__op, a=a} | []
            """)
    void onlyWhatTheOrderLeavesOpenIsAsked(String older, String newer, boolean keepsOrder, String origins,
            String questions) {
        var asked = new ArrayList<String>();

        var found = ColumnAlignment.of(List.of(older.split(" ")), List.of(newer.split(" ")), keepsOrder,
                (gone, come) -> !asked.add(gone + " " + come));

        assertEquals(origins + " " + questions, new TreeMap<>(found) + " " + asked);
    }
}
