package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.broker.metadata.EssentialMarks;
import moldau.trials.docs.DeclaredExtensions.Entry;
import moldau.trials.docs.DeclaredExtensions.Section;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The code extends Kafka's formats exactly where the declaration says so.
class DeclaredExtensionsTest {
    private static DeclaredExtensions declared;
    private static ExtensionsInCode inCode;

    @BeforeAll
    static void read() throws IOException {
        declared = DeclaredExtensions.read();
        inCode = new ExtensionsInCode().scanRepository();
    }

    @Test
    void everyExtensionIsDeclared() {
        assertEquals(Map.of(), undeclared(inCode), "Declare these names in " + DeclaredExtensions.FILE
                + " and run .ci/write-docs. If one is no extension, list it under 'others'.");
    }

    /// Stored names and tags outlive the release that wrote them, so none may be renamed or renumbered unnoticed.
    @Test
    void everyDeclaredExtensionIsStillInTheCode() {
        Set<String> found = inCode.found().keySet();
        var gone = new ArrayList<String>();
        for (Section section : declared.sections()) {
            for (Entry each : section.entries()) {
                each.code().stream().filter(text -> !found.contains(text)).forEach(gone::add);
                if (!section.isScanned() || !each.code().isEmpty()) continue;
                each.names().stream().filter(name -> !found.containsAll(Entry.spellings(name))).forEach(gone::add);
            }
        }
        assertEquals(List.of(), gone);
    }

    @Test
    void theDeclaredMarksAreThoseThatThisReleaseUnderstands() {
        assertEquals(declared.entries().stream().map(Entry::mark).filter(Objects::nonNull).collect(Collectors.toSet()),
                EssentialMarks.UNDERSTOOD);
    }

    @Test
    void anUndeclaredTagInAMessageIsFound() {
        String file = "core/wire/src/main/schema/Heartbeat.api";
        String text = Page.of(file).text() + "  mood  int8  tag 10000\n";

        assertEquals(Map.of("Heartbeat response mood 10000", file),
                undeclared(new ExtensionsInCode().scan(file, text)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Planted 10007 | out.beginTag(10_007);
            Planted 0x4d51 | final int THIRD = 0x4d51; out.beginTag(tag);
            -99 | ConfigResource.broker(-99);
            -99 | final int ID = -99; ConfigResource.broker(ID);
            -99 | new ConfigResource(ConfigResource.BROKER, "-99");
            moldau-mood- | final String PREFIX = "moldau-mood-";
            mood | final String NAME = "mood"; directory.child(NAME);
            .log.mood | name(base) + ".log.mood"
            __moods | create("__moods");
            moods | final String TOPIC = "moods";
            moldau.mood | features.has("moldau.mood");
            """)
    void anUndeclaredTagIdFileTopicOrFeatureIsFound(String name, String code) {
        String file = "node/broker/src/main/java/Planted.java";

        assertEquals(Map.of(name, file), undeclared(new ExtensionsInCode().scan(file, code)));
    }

    private static Map<String, String> undeclared(ExtensionsInCode code) {
        var undeclared = new TreeMap<>(code.found());
        undeclared.keySet().removeAll(declared.allowed());
        return undeclared;
    }
}
