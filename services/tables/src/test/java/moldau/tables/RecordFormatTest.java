package moldau.tables;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import moldau.records.subject.SchemaType;
import moldau.tables.rows.RecordFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordFormatTest {
    @ParameterizedTest
    @ValueSource(strings = {"{'type': '%s'}", "{'properties': {'type': {'type': ['%s', 'null']}}}",
        "{'$defs': {'a': {'anyOf': [{'items': {'type': '%s'}}]}}, 'default': {'type': 'sale'}}"})
    void aMistypedNameOfATypeIsRefused(String schema) {
        assertDoesNotThrow(() -> withSchema(schema.formatted("integer")));
        String message =
                assertThrows(IllegalArgumentException.class, () -> withSchema(schema.formatted("int"))).getMessage();
        assertTrue(message.startsWith("JSON Schema has no type 'int'"), message);
    }

    private static void withSchema(String text) {
        RecordFormat.AUTO.withSchema(SchemaType.JSON, text.replace('\'', '"'));
    }
}
