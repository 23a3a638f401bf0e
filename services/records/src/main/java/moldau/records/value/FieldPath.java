package moldau.records.value;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.client.Received;
import moldau.records.format.NamedRecord;
import moldau.records.format.TimeText;
import moldau.records.format.TimeValue;
import moldau.records.format.ValueType;
import moldau.records.json.FieldSelection;
import moldau.wire.batch.Header;

/// The name of a part of a record, as people write it in a condition, a chart or a list of columns.
///
/// | name | part |
/// |---|---|
/// | `country`, `items.0.price`, `value.country` | a field of the value |
/// | `items.*.price` | that field of each element of a list, or of each entry of a map |
/// | `key.id` | a field of the key |
/// | `header.source` | a header |
/// | `key`, `value`, `partition`, `offset`, `_timestamp` | the record's own parts; each may begin with `_` |
public final class FieldPath {
    public enum Part { KEY, VALUE, HEADER, PARTITION, OFFSET, TIMESTAMP }

    private static final Map<String, Part> OWN = Map.of(
            "key", Part.KEY, "_key", Part.KEY, "value", Part.VALUE, "_value", Part.VALUE,
            "partition", Part.PARTITION, "_partition", Part.PARTITION, "offset", Part.OFFSET, "_offset", Part.OFFSET,
            "_timestamp", Part.TIMESTAMP);
    private static final Map<String, Part> PREFIXES =
            Map.of("key", Part.KEY, "value", Part.VALUE, "header", Part.HEADER);

    private static final String EACH = "*";
    /// Below this depth, all fields of a value are decoded.
    private static final int SELECTED_DEPTH_MAX = 16;
    private static final int INDEX_DIGITS_MAX = 6;

    /// What a path with `*` has found. It is a list like any other, but for a comparison, which looks at each element.
    private static final class Matches extends ArrayList<Object> {
        private static final long serialVersionUID = 1;
    }

    private final String text;
    private final Part part;
    /// The name within the part; null for the whole part.
    private final String inner;
    /// The first step of `inner`.
    private final String outermost;

    private FieldPath(String text, Part part, String inner) {
        this.text = text;
        this.part = part;
        this.inner = inner;
        this.outermost = inner == null ? null : inner.split("\\.", 2)[0];
    }

    public static FieldPath of(String text) {
        if (OWN.containsKey(text)) return new FieldPath(text, OWN.get(text), null);
        int dot = text.indexOf('.');
        Part prefix = dot < 0 ? null : PREFIXES.get(text.substring(0, dot));
        return prefix == null ? ofValue(text) : new FieldPath(text, prefix, text.substring(dot + 1));
    }

    /// A field of the value, also if it is named like one of the record's own parts.
    public static FieldPath ofValue(String name) {
        return new FieldPath(name, Part.VALUE, name);
    }

    public Part part() {
        return part;
    }

    public String inner() {
        return inner;
    }

    public LazyRecord.Need need() {
        return switch (part) {
            case KEY -> LazyRecord.Need.KEY;
            case VALUE -> LazyRecord.Need.VALUE;
            default -> LazyRecord.Need.NOTHING;
        };
    }

    /// What [#in] may look at in the record's value.
    public FieldSelection selection() {
        if (part != Part.VALUE) return FieldSelection.NONE;
        return inner == null ? FieldSelection.ALL : selection(inner, 0);
    }

    private static FieldSelection selection(String path, int depth) {
        int dot = path.indexOf('.');
        String name = dot < 0 ? path : path.substring(0, dot);
        if (name.equals(EACH) || depth == SELECTED_DEPTH_MAX) return FieldSelection.ALL;
        FieldSelection asOneName = FieldSelection.ALL.within(path);
        return dot < 0 ? asOneName : asOneName.and(selection(path.substring(dot + 1), depth + 1).within(name));
    }

    /// The part as [RecordFields] has it; null if the record does not have it.
    Object in(RecordFields fields) {
        Received record = fields.stored();
        return switch (part) {
            case PARTITION -> BigDecimal.valueOf(record.partition());
            case OFFSET -> BigDecimal.valueOf(record.offset());
            case TIMESTAMP -> record.timestampMs() < 0 ? null : TimeText.ofMillis(record.timestampMs());
            case HEADER -> header(record);
            case KEY -> inner == null ? fields.keyText() : within(fields.key(), inner);
            case VALUE -> inner == null ? fields.valueText() : inValue(fields);
        };
    }

    /// Returns why the key or the value in which this path names a field has no fields, or why that field is not
    /// known; otherwise null.
    public RecordFields.Flaw flawIn(RecordFields fields) {
        if (inner == null || part == Part.HEADER) return part == Part.VALUE ? fields.undecodable() : null;
        String doubt = part == Part.VALUE ? fields.doubtAbout(outermost) : null;
        return doubt == null ? fields.flaw(part == Part.KEY) : new RecordFields.Flaw(doubt, true);
    }

    /// As [#in], with an element for each value that a `*` stands for. It has one null if there is no value.
    public List<Object> allIn(RecordFields fields) {
        Object found = in(fields);
        return found instanceof Matches all ? all : Collections.singletonList(found);
    }

    /// Whether the record's schema declares the outermost field that this path names.
    public boolean isDeclaredIn(RecordFields fields) {
        return inner != null && part != Part.HEADER && fields.declares(part == Part.KEY, outermost);
    }

    /// Whether the record has this part, even if only as a null, or its schema declares it.
    public boolean isKnownIn(RecordFields fields) {
        if (in(fields) != null || inner == null) return true;
        if (part == Part.HEADER) return false;
        boolean isKey = part == Part.KEY;
        return has(isKey ? fields.key() : fields.value(), inner) || declares(fields.type(isKey), inner);
    }

    private static boolean has(Object structure, String path) {
        if (structure instanceof Map<?, ?> map && map.containsKey(path)) return true;
        int dot = path.lastIndexOf('.');
        Object parent = dot < 0 ? null : within(structure, path.substring(0, dot));
        return (parent instanceof Matches all ? all : Collections.singletonList(parent)).stream()
                .anyMatch(each -> each instanceof Map<?, ?> map && map.containsKey(path.substring(dot + 1)));
    }

    private static boolean declares(ValueType type, String path) {
        String[] steps = path.split("\\.", 2);
        return type.branches().stream().map(each -> switch (each) {
            case ValueType.Struct struct -> struct.fields().get(steps[0]);
            case ValueType.MapOf map -> map.element();
            case ValueType.ListOf list when steps[0].matches("\\*|\\d+") -> list.element();
            default -> null;
        }).anyMatch(child -> child != null && (steps.length == 1 || declares(child, steps[1])));
    }

    /// Whether both paths have a `*` that stands for the same elements.
    public boolean sharesElementsWith(FieldPath other) {
        return part == other.part && !elements().isEmpty() && elements().equals(other.elements());
    }

    private String elements() {
        return inner == null ? "" : inner.substring(0, inner.lastIndexOf(EACH) + 1);
    }

    /// The part of a JSON value that a path such as `user.id` names; null if there is none.
    public static Object within(Object structure, String path) {
        // A name may contain dots itself.
        if (structure instanceof Map<?, ?> map && map.containsKey(path)) return map.get(path);
        if (structure instanceof NamedRecord record && path.equals(NamedRecord.TYPE_FIELD)) return record.name();
        int dot = path.indexOf('.');
        String name = dot < 0 ? path : path.substring(0, dot);
        if (name.equals(EACH)) return withinEach(structure, dot < 0 ? null : path.substring(dot + 1));
        Object child = switch (structure) {
            case Map<?, ?> map -> map.get(name);
            case List<?> list when isIndex(name) && Integer.parseInt(name) < list.size() ->
                    list.get(Integer.parseInt(name));
            case null, default -> null;
        };
        return dot < 0 || child == null ? child : within(child, path.substring(dot + 1));
    }

    private static boolean isIndex(String name) {
        return name.length() <= INDEX_DIGITS_MAX && NumberText.isDigits(name);
    }

    /// A renamed field is also found by the name that it was written with, because a whole value shows that name.
    private Object inValue(RecordFields fields) {
        Object field = within(fields.value(), inner);
        boolean isNamedSo = field != null || fields.object().containsKey(outermost) && outermost.equals(inner);
        return isNamedSo ? field : within(fields.writtenValue(), inner);
    }

    /// As [#in], but a whole key, value or header is written so that no byte of it is lost.
    public Object exportedIn(RecordFields fields) {
        if (part == Part.HEADER) {
            return fields.stored().headers().stream().filter(each -> each.key().equals(inner)).findFirst()
                    .map(each -> each.value() == null ? "" : ExportedBytes.of(each.valueBytes()))
                    .orElse(null);
        }
        if (inner != null && part == Part.VALUE && fields.doubtAbout(outermost) instanceof String doubt) {
            throw Failure.of(Exit.FAILED, "M-2054 COLUMN_IN_DOUBT", doubt);
        }
        if (inner != null || part != Part.KEY && part != Part.VALUE) {
            Object found = in(fields);
            return found instanceof TimeValue time ? time.toString() : found;
        }
        return ExportedBytes.of(part == Part.KEY ? fields.exactKey() : fields.exactValue());
    }

    private String header(Received record) {
        for (Header each : record.headers()) {
            if (!each.key().equals(inner)) continue;
            return each.value() == null ? "" : StandardCharsets.UTF_8.decode(each.value().duplicate()).toString();
        }
        return null;
    }

    /// @param path null for the elements themselves
    private static Object withinEach(Object structure, String path) {
        Collection<?> elements = structure instanceof Map<?, ?> map ? map.values()
                : structure instanceof List<?> list ? list : List.of();
        var matches = new Matches();
        for (Object each : elements) {
            Object found = path == null ? each : within(each, path);
            if (found instanceof Matches more) matches.addAll(more);
            else matches.add(found);
        }
        return matches.isEmpty() ? null : matches;
    }

    @Override
    public String toString() {
        return text;
    }
}
