package moldau.registry.record;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import moldau.client.Received;
import moldau.registry.json.MemoryMeter;
import moldau.registry.json.PlainJson;

/// A decoded record whose key and value are parsed as JSON at most once, however many fields are read.
public final class RecordFields {
    private static final Object UNPARSED = new Object();
    private static final int PATH_CHARS_MAX = 200;
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,40}(\\.\\d{1,40})?");

    private final Received stored;
    private final MemoryMeter meter;
    private Object key = UNPARSED;
    private Object value = UNPARSED;
    private Object writtenValue = UNPARSED;
    /// The decoded key and value. Each is null unless it was decoded.
    private Decoded.Text decodedKey;
    private Decoded.Text decodedValue;
    /// See [#record]; null until it is needed.
    private Received searchable;

    public RecordFields(Received record) {
        this(record, MemoryMeter.UNLIMITED);
    }

    /// @param meter is charged for the memory of parsing
    public RecordFields(Received record, MemoryMeter meter) {
        this.meter = meter;
        this.stored = record;
    }

    void setKey(Decoded.Text decoded) {
        decodedKey = decoded;
        key = UNPARSED;
        searchable = null;
    }

    void setValue(Decoded.Text decoded) {
        decodedValue = decoded;
        value = UNPARSED;
        writtenValue = UNPARSED;
        searchable = null;
    }

    /// Returns the key in a form that encodes to the same bytes again, which includes the names of union branches.
    byte[] exactKey() {
        return decodedKey == null ? stored.key() : decodedKey.text().getBytes(StandardCharsets.UTF_8);
    }

    /// Like [#exactKey], for the value.
    byte[] exactValue() {
        return decodedValue == null ? stored.value() : decodedValue.text().getBytes(StandardCharsets.UTF_8);
    }

    /// As [#exactValue], by the reader's schema, with which an import encodes it.
    byte[] evolvedValue() {
        return hasEvolved() ? decodedValue.evolved().text().getBytes(StandardCharsets.UTF_8) : exactValue();
    }

    private boolean hasEvolved() {
        return decodedValue != null && decodedValue.evolved() != null;
    }

    /// Whether the fields alone would not restore the decoded value, because it is a scalar or has named union
    /// branches.
    boolean isMoreThanItsFields() {
        if (decodedValue == null) return false;
        Decoded.Text read = decodedValue.forFields();
        return !read.isStructure() || !read.text().equals(read.searched());
    }

    /// The key or the value in which fields are looked up; null unless it was decoded with a schema.
    Decoded.Text withSchema(boolean isKey) {
        Decoded.Text decoded = isKey ? decodedKey : decodedValue;
        return decoded == null || decoded.plan() == null ? null : decoded.forFields();
    }

    /// The record with text in the place of what was decoded, as conditions see it.
    public Received record() {
        if (searchable == null) searchable = RecordDecoder.searchable(stored, decodedKey, decodedValue);
        return searchable;
    }

    Received stored() {
        return stored;
    }

    String keyText() {
        return decodedKey == null ? text(stored.key()) : decodedKey.searched();
    }

    String valueText() {
        return decodedValue == null ? text(stored.value()) : decodedValue.searched();
    }

    /// The key as an object or a list; null if it is neither.
    Object key() {
        if (key == UNPARSED) key = structure(decodedKey, stored.key());
        return key;
    }

    /// The value as an object or a list, by the reader's schema; null if it is neither.
    Object value() {
        if (value == UNPARSED) value = structure(hasEvolved() ? decodedValue.evolved() : decodedValue, stored.value());
        return value;
    }

    /// As [#value], by the writer's schema; null if that is the reader's.
    Object writtenValue() {
        if (writtenValue == UNPARSED) writtenValue = hasEvolved() ? structure(decodedValue, null) : null;
        return writtenValue;
    }

    /// The value's outermost fields in their order; empty if the value is not a JSON object.
    @SuppressWarnings("unchecked")
    public Map<String, Object> object() {
        return value() instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of();
    }

    public Set<String> names() {
        return object().keySet();
    }

    /// Returns the [FieldPath] names of the value's first `countMax` leaf fields.
    public List<String> paths(int countMax) {
        var paths = new LinkedHashSet<String>();
        object().forEach((name, each) -> addPaths(name, each, paths, countMax));
        return List.copyOf(paths);
    }

    private static void addPaths(String path, Object value, Set<String> paths, int countMax) {
        if (paths.size() == countMax) return;
        boolean mayGrow = path.length() < PATH_CHARS_MAX;
        if (mayGrow && value instanceof Map<?, ?> map && !map.isEmpty()) {
            map.forEach((name, each) -> addPaths(path + "." + name, each, paths, countMax));
        } else if (mayGrow && value instanceof List<?> list && !list.isEmpty()) {
            addPaths(path + ".*", list.getFirst(), paths, countMax);
        } else {
            paths.add(path);
        }
    }

    /// The number that a field holds; null if it holds none. Protobuf's JSON puts 64-bit numbers in quotes.
    public static BigDecimal number(Object field) {
        if (field instanceof BigDecimal number) return number;
        return field instanceof String text && NUMBER.matcher(text).matches() ? new BigDecimal(text) : null;
    }

    /// Bytes that are not UTF-8 become replacement characters.
    private static String text(byte[] bytes) {
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    private Object structure(Decoded.Text decoded, byte[] otherwise) {
        byte[] bytes = decoded == null ? otherwise : decoded.searched().getBytes(StandardCharsets.UTF_8);
        String text = bytes == null ? "" : text(bytes).stripLeading();
        if (!text.startsWith("{") && !text.startsWith("[")) return null;
        meter.need(PlainJson.treeBytes(bytes));
        try {
            return PlainJson.read(text);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
