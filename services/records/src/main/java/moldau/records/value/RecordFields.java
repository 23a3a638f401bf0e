package moldau.records.value;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import moldau.base.Utf8Text;
import moldau.client.Received;
import moldau.records.json.MemoryMeter;
import moldau.records.json.PlainJson;

/// A decoded record whose key and value are parsed as JSON at most once, however many fields are read.
public final class RecordFields {
    private static final Object UNPARSED = new Object();
    private static final int PATH_CHARS_MAX = 200;
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,40}(\\.\\d{1,40})?");

    /// Why a key or a value has no fields.
    ///
    /// @param isCorrupt false for a text or a number, which was read and just has none
    public record Flaw(String text, boolean isCorrupt) {}

    private final Received stored;
    private final MemoryMeter meter;
    /// The key and the value are each an object, a list, a [Flaw], or null if the record has none.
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

    /// Notes why the key or the value could not be decoded.
    void setUndecodable(boolean isKey, String why) {
        var flaw = new Flaw("the " + (isKey ? "key" : "value") + " cannot be decoded: " + why, true);
        if (isKey) key = flaw;
        else value = flaw;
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
    public byte[] evolvedValue() {
        return hasEvolved() ? decodedValue.evolved().text().getBytes(StandardCharsets.UTF_8) : exactValue();
    }

    private boolean hasEvolved() {
        return decodedValue != null && decodedValue.evolved() != null;
    }

    /// Whether the fields alone would not restore the decoded value, because it is a scalar or has named union
    /// branches.
    public boolean isMoreThanItsFields() {
        if (decodedValue == null) return false;
        Decoded.Text read = decodedValue.forFields();
        return !read.isStructure() || !read.text().equals(read.searched());
    }

    /// The key or the value in which fields are looked up; null unless it was decoded with a schema.
    public Decoded.Text withSchema(boolean isKey) {
        Decoded.Text decoded = isKey ? decodedKey : decodedValue;
        return decoded == null || decoded.plan() == null ? null : decoded.forFields();
    }

    /// The record with text in the place of what was decoded, as conditions see it.
    public Received record() {
        if (searchable == null) searchable = RecordDecoder.searchable(stored, decodedKey, decodedValue);
        return searchable;
    }

    public Received stored() {
        return stored;
    }

    public String keyText() {
        return decodedKey == null ? text(stored.key()) : decodedKey.searched();
    }

    public String valueText() {
        return decodedValue == null ? text(stored.value()) : decodedValue.searched();
    }

    /// The key as an object or a list; null if it is neither.
    Object key() {
        if (key == UNPARSED) key = structure("key", decodedKey, stored.key());
        return key instanceof Flaw ? null : key;
    }

    /// The value as an object or a list, by the reader's schema; null if it is neither.
    Object value() {
        if (value == UNPARSED) {
            value = structure("value", hasEvolved() ? decodedValue.evolved() : decodedValue, stored.value());
        }
        return value instanceof Flaw ? null : value;
    }

    /// Returns why the key or the value has no fields. That is null if it has some, or is missing as in a tombstone.
    Flaw flaw(boolean isKey) {
        if ((isKey ? key() : value()) != null) return null;
        return (Flaw) (isKey ? key : value);
    }

    /// As [#value], by the writer's schema; null if that is the reader's.
    Object writtenValue() {
        if (writtenValue == UNPARSED) writtenValue = hasEvolved() ? structure("value", decodedValue, null) : null;
        return writtenValue instanceof Flaw ? null : writtenValue;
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

    private Object structure(String part, Decoded.Text decoded, byte[] otherwise) {
        byte[] bytes = decoded == null ? otherwise : decoded.searched().getBytes(StandardCharsets.UTF_8);
        if (bytes == null) return null;
        String text = Utf8Text.withoutMark(text(bytes)).stripLeading();
        if (!text.startsWith("{") && !text.startsWith("[")) {
            boolean isBinary = decoded == null && (text.indexOf('\0') >= 0 || text.indexOf('\ufffd') >= 0);
            return new Flaw("the " + part + " is " + (isBinary ? "binary data" : "not a JSON object"), isBinary);
        }
        meter.need(PlainJson.treeBytes(bytes));
        try {
            return PlainJson.readRecord(text);
        } catch (IllegalArgumentException e) {
            return new Flaw("the " + part + " is " + e.getMessage(), true);
        }
    }
}
