package moldau.analytics.demo;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringWriter;
import java.util.List;
import moldau.analytics.count.PageView;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

class BreakdownTest {
    private static ViewKind kind(String page, String country, String step) {
        var profile = new PageView.Profile(country, "Phone", "", "");
        return ViewKind.of(new PageView("", 0, page, step, 0, PageView.Origin.DIRECT, profile, false));
    }

    /// Of the 20 seconds from 40 on, in Germany.
    private static String told(long firstMs) {
        var breakdown = new Breakdown(40_000, 60_000, List.of("", "", "DE", ""), Long.MAX_VALUE);
        breakdown.add(firstMs, kind("/", "DE", ""), 10);
        breakdown.add(40_000, kind("/", "DE", ""), 12);
        breakdown.add(50_000, kind("/a b", "DE", Visitors.PAID), 3);
        breakdown.add(50_000, kind("/", "FR", ""), 100);
        breakdown.add(60_000, kind("/", "DE", ""), 1);
        breakdown.addVisitor(kind("/", "DE", ""));
        breakdown.addVisitor(kind("/", "FR", ""));
        var text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), text)) {
            breakdown.write(json);
        }
        return text.toString().replace("\"", "");
    }

    @Test
    void aChoiceNarrowsAllOtherListsAndOnlyWholeWindowsAreCompared() {
        String told = told(20_000);
        for (String each : List.of("present:1,views:[12,3],before:[10,0],orders:[0,3]",
                "total:{name:,views:16,change:50}",
                "page:[{name:/,views:13,change:20},{name:/a b,views:3}]",
                "country:[{name:FR,views:100},{name:DE,views:16,change:50}]", "[Paid,3]")) {
            assertTrue(told.contains(each), each + " in " + told);
        }
    }

    @Test
    void timeBeforeTheFirstCountIsUnknownAndComparedWithNothing() {
        String told = told(30_000);
        assertTrue(told.contains("before:[-1,10]"), told);
        assertFalse(told.contains("change"), told);
    }
}
