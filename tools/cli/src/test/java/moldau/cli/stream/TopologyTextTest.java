package moldau.cli.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import moldau.base.failure.Failure;
import moldau.streams.StreamsBuilder;
import moldau.streams.kstream.KStream;
import moldau.streams.kstream.Materialized;
import org.junit.jupiter.api.Test;

/// Topologies are read from the text that programs print, and compared.
class TopologyTextTest {
    private static TopologyText words(boolean filters, boolean named) {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> lines = builder.stream("lines");
        if (filters) lines = lines.filter((_, line) -> !line.isEmpty());
        var grouped = lines.groupBy((_, word) -> word);
        var counts = named ? grouped.count(Materialized.as("counts")) : grouped.count();
        counts.toStream().to("out");
        return TopologyText.of(builder.build().describe().toString(), "a test");
    }

    @Test
    void aTreeHasEveryStepOnceWithItsTopicsAndStores() {
        var bytes = new ByteArrayOutputStream();

        new TreeDrawing(new PrintStream(bytes, true, StandardCharsets.UTF_8)).draw(words(false, true));

        assertEquals("""
                sub-topology 0
                  lines
                  └─ KSTREAM-SOURCE-0000000000
                     └─ KSTREAM-KEY-SELECT-0000000001
                        └─ counts-repartition-filter
                           └─ counts-repartition-sink ─> counts-repartition

                sub-topology 1
                  counts-repartition
                  └─ counts-repartition-source
                     └─ KSTREAM-AGGREGATE-0000000002 (counts)
                        └─ KTABLE-TOSTREAM-0000000006
                           └─ KSTREAM-SINK-0000000007 ─> out
                """, bytes.toString(StandardCharsets.UTF_8));
    }

    @Test
    void mermaidJoinsTheSubTopologiesByTheirTopic() {
        var bytes = new ByteArrayOutputStream();

        new MermaidDrawing(new PrintStream(bytes, true, StandardCharsets.UTF_8)).draw(words(false, true));

        String text = bytes.toString(StandardCharsets.UTF_8);
        assertTrue(text.startsWith("flowchart TD\n  subgraph s0 [sub-topology 0]\n"), text);
        List<String> joined = text.lines().filter(line -> line.contains("([\"counts-repartition\"])")).toList();
        assertEquals(2, joined.size(), text);
    }

    @Test
    void aStepBeforeLosesWhatHasNoNameOfItsOwn() {
        TopologyChange change = TopologyChange.between(words(false, false), words(true, false));

        assertTrue(change.loses());
        String text = String.join("\n", change.lines());
        assertTrue(text.contains("lost   store KSTREAM-AGGREGATE-STATE-STORE-0000000002"), text);
        assertTrue(text.contains("lost   topic <application.id>-KSTREAM-AGGREGATE-STATE-STORE-0000000002-repartition"),
                text);
        assertTrue(text.contains("new    store KSTREAM-AGGREGATE-STATE-STORE-0000000003"), text);
        assertFalse(TopologyChange.between(words(false, true), words(true, true)).loses());
    }

    @Test
    void aStoreThatComesFromElsewhereIsNamed() {
        StreamsBuilder one = new StreamsBuilder();
        one.<String, String>stream("a").groupByKey().count(Materialized.as("counts"));
        StreamsBuilder other = new StreamsBuilder();
        other.<String, String>stream("b").groupByKey().count(Materialized.as("counts"));

        TopologyChange change = TopologyChange.between(TopologyText.of(one.build().describe().toString(), ""),
                TopologyText.of(other.build().describe().toString(), ""));

        assertTrue(change.loses());
        assertTrue(change.lines().getFirst().contains("comes from b instead of a"), change.lines().getFirst());
    }

    @Test
    void aPatternIsOneName() {
        TopologyText text = TopologyText.of("""
                Topologies:
                   Sub-topology: 0
                    Source: all (topics: page-[a-z]+(x|y))
                      --> none
                """, "a test");

        assertEquals(Set.of("all"), text.parts().getFirst().nodes().keySet());
        assertEquals(List.of("page-[a-z]+(x|y)"), text.parts().getFirst().nodes().get("all").names());
    }

    @Test
    void anotherFileIsRefusedWithTheFix() {
        Failure refused = assertThrows(Failure.class, () -> TopologyText.of("hello\n", "notes.txt"));

        assertTrue(refused.text().contains("notes.txt contains no sub-topology"), refused.text());
        assertTrue(refused.text().contains("topology.describe()"), refused.text());
    }
}
