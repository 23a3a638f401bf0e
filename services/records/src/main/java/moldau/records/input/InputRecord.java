package moldau.records.input;

import java.nio.charset.StandardCharsets;
import java.util.List;
import moldau.records.json.PlainJson;
import moldau.wire.batch.Header;

/// A row of a CSV file, or a value of a JSON file. One without `bytes` and `value` is a tombstone.
///
/// @param key null for none
/// @param timestampMs [moldau.client.Event#NOW] for none
/// @param bytes the value as the file spells it; null if it is made of cells
/// @param value as [PlainJson] represents values; null if the bytes were not parsed
/// @param partition that an export names for the row; otherwise [moldau.client.Event#ANY]
public record InputRecord(
        long line, byte[] key, long timestampMs, byte[] bytes, Object value, List<Header> headers, int partition) {
    /// The value as it is stored without a serializer.
    public byte[] plainValue() {
        return bytes != null || value == null ? bytes : PlainJson.writeRecord(value).getBytes(StandardCharsets.UTF_8);
    }
}
