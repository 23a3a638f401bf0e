package moldau.records.jsonschema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.base.failure.InputLimit;
import moldau.records.format.Comparison;
import moldau.records.format.Conflict;
import moldau.records.format.ParsedSchema;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The work for a JSON Schema grows with its size and that of the value. Single quotes stand for double ones.
@Timeout(120)
class JsonEffortTest {
    private static final String CLOSED = "'type':'object','additionalProperties':false,'properties':";
    private static final String NOTE = "'note':{'type':'string'},";

    /// Leaves out the validator, which only a writer needs.
    private static List<String> conflicts(String reader, String writer) {
        return JsonCompatibility.of(root(reader), root(writer), new Comparison(true, false)).stream()
                .map(Conflict::text).toList();
    }

    private static Object root(String schema) {
        return new JsonDocuments(schema.replace('\'', '"'), new LinkedHashMap<>()).root();
    }

    private static String joined(int count, IntFunction<String> each) {
        return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining(","));
    }

    /// Entities that each refer to four others. The one in the middle has more properties.
    private static String linked(int count, String link, String more) {
        return "{'$ref':'#/$defs/0','$defs':{" + joined(count, i -> "'" + i + "':{" + CLOSED + "{"
                + (i == count / 2 ? more : "") + joined(4, step -> "'to" + step + "':"
                        + link.formatted("{'$ref':'#/$defs/" + (i + 1 + step * step) % count + "'}")) + "}}") + "}}";
    }

    private static String events(int kinds, String more) {
        return "{'oneOf':[" + joined(kinds, i -> "{" + CLOSED + "{" + more + "'kind':{'const':" + i + "},"
                + "'cause':{'$ref':'#'}}}") + "]}";
    }

    @Test
    void oneOfManyLinkedEntitiesCanGainAPropertyAndCannotLoseIt() {
        for (String link : List.of("%s", "{'anyOf':[{'type':'null'},%s]}", "{'type':'array','items':%s}",
                "{'allOf':[%s],'description':'a link'}", "{'type':['object','null'],'oneOf':[{'type':'null'},%s]}")) {
            assertEquals(List.of(), conflicts(linked(300, link, NOTE), linked(300, link, "")), link);
            List<String> why = conflicts(linked(300, link, ""), linked(300, link, NOTE));
            assertFalse(why.isEmpty() || why.toString().contains("too complex"), link + why);
        }
        assertEquals(List.of("#/$defs/1500/properties/note: the writer allows this, but the reader does not"),
                conflicts(linked(3_000, "%s", ""), linked(3_000, "%s", NOTE)));
    }

    @Test
    void aRegisteredSchemaCanHaveManyLinkedEntities() {
        ParsedSchema before = SchemaType.JSON.parse(linked(3_000, "%s", "").replace('\'', '"'), new LinkedHashMap<>());
        ParsedSchema after = SchemaType.JSON.parse(linked(3_000, "%s", NOTE).replace('\'', '"'), new LinkedHashMap<>());
        after.checkNew();

        assertEquals(List.of(), after.conflicts(before, new Comparison(true, false)));
    }

    private static ParsedSchema chain(int links, String last) {
        String text = "{'$ref':'#/$defs/1','$defs':{" + joined(links - 1,
                i -> "'" + (i + 1) + "':{'properties':{'next':{'$ref':'#/$defs/" + (i + 2) + "'}}}") + ",'" + links
                + "':" + last + "}}";
        return SchemaType.JSON.parse(text.replace('\'', '"'), new LinkedHashMap<>());
    }

    @Test
    void aFaultAtTheEndOfALongChainIsFoundAtOnce() {
        assertThrows(IllegalArgumentException.class, () -> chain(2_000, "{'pattern':'('}"));
    }

    @Test
    void recordsAreWrittenUpToTheLimitOfAChainOfTypes() {
        assertEquals(2, chain(500, "{}").encode(Map.of(), null).length);
        assertEquals(InputLimit.JSON_DEPTH.refusal("a chain of types in the schema"),
                assertThrows(IllegalArgumentException.class, () -> chain(501, "{}").declaration(null)).getMessage());
    }

    @Test
    void allKindsOfAnEventCanGainAProperty() {
        assertEquals(List.of(), conflicts(events(1_000, NOTE), events(1_000, "")));
    }

    @Test
    void aRefusalOfAllKindsOfAnEventGoesOnToTheOtherFaults() {
        String envelope = "{'properties':{'event':%s,'sender':{'properties':{'id':{'type':'%s'}}}}}";

        List<String> why = conflicts(envelope.formatted(events(2_000, ""), "integer"),
                envelope.formatted(events(2_000, NOTE), "string"));

        assertTrue(why.getFirst().contains("oneOf"), why.toString());
        assertTrue(why.getLast().startsWith("#/properties/sender/properties/id:"), why.toString());
    }

    @Test
    void kindsThatDifferOnlyInWhatTheyRequireCanGainAProperty() {
        String kinds = "{'oneOf':[" + joined(2_000, i -> "{" + CLOSED + "{MORE'a" + i + "':{'type':'string'}},"
                + "'required':['a" + i + "']}") + "]}";

        assertEquals(List.of(), conflicts(kinds.replace("MORE", NOTE), kinds.replace("MORE", "")));
    }

    @Test
    void thousandsOfPartsAndOfListedValuesAreCompared() {
        String parts = "{MORE'allOf':[" + joined(2_000, i -> "{'properties':{'a" + i + "':{'type':'null'}}}") + "]}";
        assertEquals(List.of(), conflicts(parts.replace("MORE", ""), parts.replace("MORE", "'type':'object',")));
        assertEquals(List.of(), conflicts("{'enum':[" + joined(5_000, String::valueOf) + "]}",
                "{'oneOf':[" + joined(5_000, i -> "{'const':" + i + "}") + "]}"));
    }

    @Test
    void partsThatComeAgainAreComparedOnce() {
        for (String keyword : List.of("allOf", "anyOf")) {
            String doubling = "{'$ref':'#/$defs/0','$defs':{" + joined(40, i -> "'%d':{'%s':[NEXT,NEXT]}"
                    .formatted(i, keyword).replace("NEXT", "{'$ref':'#/$defs/" + (i + 1) + "'}")) + ",'40':LAST}}";
            assertEquals(List.of(), conflicts(doubling.replace("LAST", "{'type':'number'}"),
                    doubling.replace("LAST", "{'type':'integer'}")), keyword);
        }
        String overriding = "{'allOf':[{'$ref':'#/$defs/base'},{'properties':{'parent':{'$ref':'#'}}}],"
                + "'$defs':{'base':{'properties':{'n':{'type':'%s'},'parent':{'$ref':'#/$defs/base'}}}}}";
        assertEquals(List.of(), conflicts(overriding.formatted("number"), overriding.formatted("integer")));
    }

    private static boolean fits(String pattern, String text) {
        ParsedSchema schema = SchemaType.JSON.parse(PlainJson.write(Map.of("pattern", pattern)), new LinkedHashMap<>());
        try {
            return schema.encode(text, null).length > 0;
        } catch (IllegalArgumentException e) {
            if (e.getMessage().contains("does not match")) return false;
            throw e;
        }
    }

    @Test
    void aLongTextIsJudgedAsAShortOne() {
        for (String text : List.of("some words", "some words".repeat(10_000))) {
            for (String pattern : List.of("^([^<>&]|&amp;|&lt;|&gt;)*$", "^([\\u0020-\\u003b]|\\p{Letter})*$",
                    "^((?!<).)*$", "^(s)(\\1\\1<|[^<])+$")) {
                assertTrue(fits(pattern, text), pattern);
                assertFalse(fits(pattern, text + "<"), pattern);
            }
            assertTrue(fits("^(.|\\t)*$", text));
            assertFalse(fits("^(.|\\t)*$", text + "\r"));
        }
    }

    @Test
    void javaScriptsEmptyClassesAreRead() {
        assertTrue(fits("^a[^]*b$", "a\n]b"));
        assertFalse(fits("a[]", "a]"));
        assertTrue(fits("^[^]]$", "a"));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> fits("(a", "a")).getMessage()
                .endsWith("the pattern '(a' is no regular expression: Unclosed group"));
    }

    @Test
    void aPatternThatWouldBacktrackForYearsGetsItsVerdict() {
        String text = "a".repeat(60);

        assertFalse(fits("(.*a){30}b", text));
        assertTrue(fits("(.*a){30}b|a$", text));
        assertEquals(List.of(), conflicts("{'patternProperties':{'(.*a){30}b':{'type':'null'}}}",
                "{'additionalProperties':false,'properties':{'" + text + "':{}}}"));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> fits("(.*a){30}(?=b)", text)).getMessage()
                .contains("too many steps"));
    }
}
