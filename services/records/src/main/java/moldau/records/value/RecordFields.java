package moldau.records.value;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import moldau.base.Utf8Text;
import moldau.client.Received;
import moldau.records.format.NamedBranch;
import moldau.records.format.TimeValue;
import moldau.records.format.ValueType;
import moldau.records.json.FieldSelection;
import moldau.records.json.MemoryMeter;

/// A record whose key and value become trees at most once, however many fields are read. A field is what it means, as
/// `PlainJson` represents it, except that a time with a schema is a [TimeValue].
public final class RecordFields {
    private static final Object UNPARSED = new Object();
    private static final int PATH_CHARS_MAX = 200;
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,40}(\\.\\d{1,40})?");

    /// Why a key or a value has no fields.
    ///
    /// @param isCorrupt false for a text or a number, which was read and just has none
    public record Flaw(String text, boolean isCorrupt) {}

    private final Received stored;
    /// Null until they are needed, unless a decoder has lent its own.
    private JsonPlans plans;
    /// The fields of the value that may be looked at.
    private FieldSelection selected = FieldSelection.ALL;
    /// The key and the value are each an object, a list, a [Flaw], or null if the record has none.
    private Object key = UNPARSED;
    private Object value = UNPARSED;
    private Object writtenValue = UNPARSED;
    /// The value as [#value] has read it; null if it has no fields.
    private TypedValue typedValue;
    private Object exportedValue = UNPARSED;
    private Map<String, Object> ordered;
    private Flaw undecodable;
    /// The decoded key and value. Each is null unless it was decoded.
    private Decoded.Text decodedKey;
    private Decoded.Text decodedValue;

    public RecordFields(Received record) {
        this(record, null);
    }

    RecordFields(Received record, JsonPlans plans) {
        this.plans = plans;
        this.stored = record;
    }

    private JsonPlans plans() {
        if (plans == null) plans = new JsonPlans(MemoryMeter.UNLIMITED);
        return plans;
    }

    void setKey(Decoded.Text decoded) {
        decodedKey = decoded;
        key = UNPARSED;
    }

    /// @param decoded null if the value is read as it is stored
    void setValue(Decoded.Text decoded, FieldSelection wanted) {
        decodedValue = decoded;
        selected = wanted;
        ordered = null;
        value = UNPARSED;
        writtenValue = UNPARSED;
        exportedValue = UNPARSED;
        typedValue = null;
    }

    /// Notes why the key or the value could not be decoded.
    void setUndecodable(boolean isKey, String why) {
        var flaw = new Flaw("the " + (isKey ? "key" : "value") + " cannot be decoded: " + why, true);
        if (isKey) key = flaw;
        else undecodable = flaw;
    }

    /// Why the value could not be decoded by the schema that it names, or as the user has chosen; otherwise null.
    Flaw undecodable() {
        return undecodable;
    }

    /// Returns the key in a form that encodes to the same bytes again, which includes the names of union branches.
    public byte[] exactKey() {
        return decodedKey == null ? stored.key() : decodedKey.text().getBytes(StandardCharsets.UTF_8);
    }

    /// Like [#exactKey], for the value.
    public byte[] exactValue() {
        return decodedValue == null ? stored.value() : decodedValue.text().getBytes(StandardCharsets.UTF_8);
    }

    /// As [#exactValue], by the reader's schema, with which an import encodes it.
    public byte[] evolvedValue() {
        if (!hasEvolved() || !decodedValue.isStructure()) return exactValue();
        return decodedValue.typed().json(ReadingPlan.Form.EXPORTED, true).getBytes(StandardCharsets.UTF_8);
    }

    private boolean hasEvolved() {
        return hasSchema() && decodedValue.plan().evolves();
    }

    /// Whether the value was decoded with a schema of the registry.
    private boolean hasSchema() {
        return decodedValue != null && decodedValue.plan() != null;
    }

    /// Whether the fields alone would not restore the value. It may be a scalar, name the branch of a union, carry its
    /// schema, or store a field in an unusual way.
    public boolean isMoreThanItsFields() {
        if (value() == null) return decodedValue != null;
        if (!hasSchema()) return carriesSchema();
        if (!(exportedValue() instanceof Map<?, ?> exported) || NamedBranch.occursIn(exported)) return true;
        if (exported == value) return false;
        for (Map.Entry<String, Object> each : object().entrySet()) {
            if (!isAlike(exported(each.getKey(), each.getValue()), exported.get(each.getKey()))) return true;
        }
        return false;
    }

    private boolean carriesSchema() {
        return !hasSchema() && type(false) != ValueType.Simple.UNKNOWN;
    }

    private static boolean isAlike(Object cell, Object stored) {
        return cell == stored || cell instanceof BigDecimal one && stored instanceof BigDecimal other
                && one.compareTo(other) == 0 || String.valueOf(cell).equals(String.valueOf(stored));
    }

    private Object exportedValue() {
        if (exportedValue == UNPARSED) exportedValue = decodedValue.exportedFields();
        return exportedValue;
    }

    /// Returns an outermost field of the value for a cell of an export. It is what it means, except that the texts of
    /// times, and all parts of objects and lists, are as in a whole value.
    ///
    /// @param meant the field as [#object] has it
    public Object exported(String name, Object meant) {
        if (!hasSchema() || exportedValue() == value) return meant instanceof TimeValue time ? time.toString() : meant;
        Object stored = exportedValue() instanceof Map<?, ?> fields ? fields.get(name) : null;
        if (meant instanceof TimeValue time) return stored instanceof String text ? text : time.toString();
        boolean isNested = (meant instanceof Map || meant instanceof List) && !NamedBranch.occursIn(stored);
        return stored != null && (isNested || isAlike(meant, stored)) ? stored : meant;
    }

    /// What the schema of the key or the value declares.
    ValueType type(boolean isKey) {
        TypedValue typed = isKey ? decodedKey == null ? null : decodedKey.typed() : value() == null ? null : typedValue;
        return typed == null ? ValueType.Simple.UNKNOWN : typed.type();
    }

    /// Whether the schema of the key or the value gives an outermost field a type.
    boolean declares(boolean isKey, String field) {
        ValueType type = type(isKey);
        if (type == ValueType.Simple.UNKNOWN) return false;
        for (ValueType each : type.branches()) if (each.field(field) != ValueType.Simple.UNKNOWN) return true;
        return false;
    }

    /// See [ReadingPlan#doubtAbout].
    String doubtAbout(String field) {
        return hasSchema() ? decodedValue.plan().doubtAbout(field) : null;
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
        if (key == UNPARSED) key = structure(true, decodedKey, stored.key());
        return key instanceof Flaw ? null : key;
    }

    /// The value as an object or a list, by the reader's schema; null if it is neither.
    Object value() {
        if (value == UNPARSED) {
            value = undecodable != null ? undecodable : structure(false, decodedValue, stored.value());
        }
        return value instanceof Flaw ? null : value;
    }

    /// Returns why the key or the value has no fields. That is null if it has some, or is missing as in a tombstone.
    Flaw flaw(boolean isKey) {
        if ((isKey ? key() : value()) != null) return null;
        return (Flaw) (isKey ? key : value);
    }

    /// As [#value], with the names that a whole value shows; null if these are the same.
    Object writtenValue() {
        if (writtenValue != UNPARSED) return writtenValue;
        if (value() == null || !hasEvolved() && !carriesSchema()) return null;
        TypedValue whole = hasSchema() ? typedValue : plans().plain(ByteBuffer.wrap(exactValue()));
        writtenValue = whole.fields(ReadingPlan.Form.MEANT_AS_WRITTEN, FieldSelection.ALL);
        return writtenValue;
    }

    /// The value's outermost fields in their order; empty if the value is not a JSON object.
    @SuppressWarnings("unchecked")
    public Map<String, Object> object() {
        return value() instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of();
    }

    /// As [#object], but an older record has its fields in the order of the latest schema.
    public Map<String, Object> ordered() {
        Map<String, Object> fields = object();
        if (!hasEvolved() || !(type(false) instanceof ValueType.Struct latest)) return fields;
        if (ordered == null) {
            ordered = new LinkedHashMap<>();
            for (String name : latest.fields().keySet()) if (fields.containsKey(name)) ordered.put(name, null);
            ordered.putAll(fields);
        }
        return ordered;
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

    /// The number that a field holds; null if it holds none. JSON often has large numbers in quotes.
    public static BigDecimal number(Object field) {
        if (field instanceof BigDecimal number) return number;
        return field instanceof String text && NUMBER.matcher(text).matches() ? new BigDecimal(text) : null;
    }

    /// Bytes that are not UTF-8 become replacement characters.
    private static String text(byte[] bytes) {
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    private Object structure(boolean isKey, Decoded.Text decoded, byte[] otherwise) {
        String part = isKey ? "the key is " : "the value is ";
        boolean isTyped = decoded != null && decoded.typed() != null;
        if (isTyped && decoded.isStructure()) {
            if (!isKey) typedValue = decoded.typed();
            return decoded.fields();
        }
        byte[] bytes = decoded == null ? otherwise : decoded.searched().getBytes(StandardCharsets.UTF_8);
        if (bytes == null) return null;
        if (!beginsLikeJson(bytes)) {
            String text = text(bytes);
            boolean isBinary = decoded == null && (text.indexOf('\0') >= 0 || text.indexOf('\ufffd') >= 0);
            return new Flaw(part + (isBinary ? "binary data" : "not a JSON object"), isBinary);
        }
        boolean isChosen = decoded != null && decoded.format().equals(ReadAs.JSON.name());
        try {
            return parsedLeniently(bytes, isKey, isChosen);
        } catch (IllegalArgumentException e) {
            return new Flaw(part + e.getMessage(), true);
        }
    }

    /// Bytes that are not UTF-8 do not hide the other fields. The parser refuses them, so only then are they sought.
    private Object parsedLeniently(byte[] json, boolean isKey, boolean isChosen) {
        try {
            return parsed(json, isKey, isChosen);
        } catch (IllegalArgumentException e) {
            if (Utf8Text.isValid(json)) throw e;
            return parsed(text(json).getBytes(StandardCharsets.UTF_8), isKey, isChosen);
        }
    }

    /// @param isChosen whether the user has asked for the JSON as it is, also if it carries a schema
    private Object parsed(byte[] json, boolean isKey, boolean isChosen) {
        FieldSelection wanted = isKey ? FieldSelection.ALL : selected;
        TypedValue typed = isChosen ? plans().plain(ByteBuffer.wrap(json)) : plans().typed(ByteBuffer.wrap(json));
        Object tree = typed.fields(ReadingPlan.Form.MEANT, wanted);
        if (!(tree instanceof Map || tree instanceof List)) {
            typed = plans().plain(ByteBuffer.wrap(json));
            tree = typed.fields(ReadingPlan.Form.MEANT, wanted);
        }
        if (!isKey) typedValue = typed;
        return tree;
    }

    private static boolean beginsLikeJson(byte[] bytes) {
        int at = Utf8Text.markLength(bytes, 0, bytes.length);
        while (at < bytes.length && Character.isWhitespace(bytes[at])) at++;
        return at < bytes.length && (bytes[at] == '{' || bytes[at] == '[');
    }
}
