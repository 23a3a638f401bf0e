package moldau.records.value;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.Received;
import moldau.records.json.FieldSelection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LazyRecordTest implements LazyRecord.Parts {
    private static final FieldSelection TOTAL = FieldSelection.of(List.of("total"));

    private final RecordDecoder decoder = new RecordDecoder(null);
    private int decodedValues;

    @Override
    public Decoded key(Received record) {
        return decoder.key(record);
    }

    @Override
    public Decoded value(Received record, FieldSelection wanted) {
        decodedValues++;
        return decoder.valueBy(null, record, wanted);
    }

    /// @param bytes each character stands for one byte
    private LazyRecord lazy(String bytes) {
        var record = new Received("t", 0, 0, 0, false, null, bytes.getBytes(ISO_8859_1), List.of(), 0);
        return new LazyRecord(record, this, decoder);
    }

    @Test
    void jsonHasOnlyTheWantedFieldsUntilAllAreAskedFor() {
        LazyRecord record = lazy("{\"id\":1,\"total\":2,\"lines\":[{\"sku\":\"a\"}]}");

        assertEquals(Set.of("total"), record.with(LazyRecord.Need.VALUE, TOTAL).ordered().keySet());
        assertEquals(Set.of("id", "total", "lines"), record.whole().ordered().keySet());
        assertEquals(1, decodedValues);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"total\":2,\"a\":tru}", "{\"total\":2,\"a\":\"\\x\"}", "{\"total\":2,\"a\":[1e99999]}"})
    void aFieldThatIsNotWantedIsStillChecked(String json) {
        assertTrue(lazy(json).with(LazyRecord.Need.VALUE, TOTAL).flaw(false).isCorrupt());
    }

    /// Nothing but the parser looks for such bytes, so it must let none of them pass.
    @ParameterizedTest
    @ValueSource(strings = {"ff", "80", "c080", "c328", "e08080", "e282", "eda080", "eda0bdedb880", "f0808080",
        "f4908080", "f888808080"})
    void bytesThatAreNotUtf8AreReplaced(String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex);
        String stored = new String(bytes, ISO_8859_1);
        String shown = new String(bytes, UTF_8);

        assertEquals(Map.of("a", shown), lazy("{\"a\":\"" + stored + "\"}").whole().object());
        assertEquals(Map.of(shown, true), lazy("{\"" + stored + "\":true}").whole().object());
    }
}
