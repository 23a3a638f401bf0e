package moldau.records.avro;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.records.format.ParsedSchema;
import moldau.records.json.PlainJson;
import org.apache.avro.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Single quotes stand for double ones.
@Tag("services")
class AvroUnionTest {
    private static final String ID = "{'name':'id','type':'long'}";

    /// A union of 300 records, of which each has an id and these fields.
    private static String events(IntFunction<String> fields) {
        return IntStream.range(0, 300)
                .mapToObj(i -> "{'type':'record','name':'E" + i + "','fields':[" + ID + fields.apply(i) + "]}")
                .collect(Collectors.joining(",", "[", "]")).replace('\'', '"');
    }

    private static Object json(String text) {
        return PlainJson.read(text.replace('\'', '"'));
    }

    private static int[] candidates(String union, String value) {
        return AvroNode.of(new Schema.Parser().parse(union)).union().candidates(json(value), false);
    }

    @Test
    void onlyOneOfManyEventsIsTried() {
        String byField = events(",{'name':'f%d','type':'int'}"::formatted);
        String bySymbol =
                events(",{'name':'kind','type':{'type':'enum','name':'K%d','symbols':['S%1$d']}}"::formatted);
        String byPayload = events((",{'name':'of','type':{'type':'record','name':'P%d','fields':["
                + "{'name':'f%1$d','type':'int'}]}}")::formatted);

        assertArrayEquals(new int[] {250}, candidates(byField, "{'id':1,'f250':2}"));
        assertArrayEquals(new int[] {250}, candidates(bySymbol, "{'id':1,'kind':'S250'}"));
        assertArrayEquals(new int[] {250}, candidates(byPayload, "{'id':1,'of':{'f250':2}}"));
        assertArrayEquals(new int[] {250}, candidates(events(_ -> ""), "{'id':1,'_type':'E250'}"));
        assertArrayEquals(new int[] {}, candidates(byField, "{'id':1,'f300':2}"));
    }

    @Test
    void ofEventsThatLookAlikeTheFirstThatFitsIsTaken() {
        ParsedSchema union = AvroSchema.parse(
                events(i -> ",{'name':'n','type':'" + (i < 7 ? "string" : "int") + "'}"), new LinkedHashMap<>());

        byte[] bytes = union.encode(json("{'n':2,'id':1}"), null);

        assertArrayEquals(new byte[] {14, 2, 4}, bytes);
        assertEquals("{\"E7\":{\"id\":1,\"n\":2}}", PlainJson.write(union.decode(ByteBuffer.wrap(bytes))));
    }

    @Test
    void aRefusalHasThePathThroughAnOptionalValue() {
        ParsedSchema schema = AvroSchema.parse(("{'type':'map','values':['null',{'type':'array','items':"
                + "{'type':'record','name':'R','fields':[" + ID + "]}}]}").replace('\'', '"'), new LinkedHashMap<>());

        Exception refusal = assertThrows(IllegalArgumentException.class,
                () -> schema.encode(json("{'a':[{'id':1},{'id':1.5}]}"), null));

        assertEquals("a.1.id must be long, not 1.5", refusal.getMessage());
    }
}
