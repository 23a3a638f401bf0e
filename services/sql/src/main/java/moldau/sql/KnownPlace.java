package moldau.sql;

import java.util.HashMap;
import java.util.Map;
import moldau.records.format.ValueType;
import moldau.records.value.TypeInference;

/// What a [TypeSurvey] knows about one place in the values of one schema, prepared for [FitCheck]. The places within it
/// are made when a value first has them. For one thread.
final class KnownPlace {
    /// Stands for all places within one that [#isOpen].
    static final KnownPlace OPEN = new KnownPlace(null, null, null, Integer.MAX_VALUE);

    /// Whether it is `JSON` whatever values may follow, so that these need no check.
    final boolean isOpen;
    final ValueType type;
    /// By the value's own schema.
    final ValueType declared;
    final ValueNotes notes;
    /// The number of the last object that had this field, by which a repeated name is noticed.
    long lastObject;
    private final int depth;
    private final Map<String, KnownPlace> fields = new HashMap<>();
    private UsualOrder<KnownPlace> order;
    private KnownPlace element;

    KnownPlace(ValueType type, ValueType declared, ValueNotes notes, int depth) {
        this.isOpen = TypeMapping.staysJson(type, depth);
        this.type = type;
        this.declared = declared instanceof ValueType.Mixed ? TypeInference.common(ValueType.Simple.UNKNOWN, declared)
                : declared;
        this.notes = notes;
        this.depth = depth;
    }

    private KnownPlace within(ValueType inner, ValueType innerDeclared, ValueNotes innerNotes) {
        return new KnownPlace(inner, innerDeclared, innerNotes, depth + 1);
    }

    /// @return null if no list is known here
    KnownPlace element() {
        if (isOpen) return OPEN;
        if (!(type instanceof ValueType.ListOf list)) return null;
        if (element == null) element = within(list.element(), TypeInference.elementOf(declared), notes);
        return element;
    }

    /// Gets ready for the fields of an object, and returns false if none is known here.
    boolean beginObject() {
        if (isOpen) return true;
        if (order == null) order = new UsualOrder<>(this::lookUp);
        order.beginObject();
        return type instanceof ValueType.Struct || type instanceof ValueType.MapOf;
    }

    /// @return null if the field is not known
    KnownPlace field(String name) {
        return isOpen ? OPEN : order.field(name);
    }

    private KnownPlace lookUp(String name) {
        return fields.get(name) instanceof KnownPlace known ? known : newField(name);
    }

    private KnownPlace newField(String name) {
        if (type instanceof ValueType.MapOf map) {
            // The keys are data, so only the names that a schema has are remembered.
            if (declared instanceof ValueType.Struct own && own.fields().containsKey(name)) {
                return kept(name, within(map.element(), own.field(name), notes.entries()));
            }
            if (element == null) element = within(map.element(), declared.field(name), notes.entries());
            return element;
        }
        ValueType known = ((ValueType.Struct) type).fields().get(name);
        return known == null ? null : kept(name, within(known, declared.field(name), notes.member(name)));
    }

    private KnownPlace kept(String name, KnownPlace field) {
        fields.put(name, field);
        return field;
    }
}
