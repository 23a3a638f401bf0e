package moldau.records.avro;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import moldau.base.Printable;
import moldau.records.json.PlainJson;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/// Why a value is not one of an Avro type. Most are about a branch of a union and are never shown, so a misfit is no
/// exception, and is put into words only on demand.
///
/// @param step the name or the index of the part that does not fit; null if it is the value itself
/// @param inner the misfit of that part
/// @param why completes a sentence that begins with the value's path
record Misfit(Object step, Misfit inner, Supplier<String> why) {
    static Misfit because(Supplier<String> why) {
        return new Misfit(null, null, why);
    }

    static Misfit of(Schema schema, Object value) {
        return because(() -> "must be " + words(schema) + ", not " + (value instanceof Map ? "an object"
                : value instanceof List ? "a list" : Printable.of(PlainJson.writeRecord(value))));
    }

    static Misfit ofUnknown(Schema record, Object name) {
        return because(() -> "is not a field of " + record.getName() + ", whose fields are "
                + record.getFields().stream().map(Schema.Field::name).toList()).within(Printable.of(name.toString()));
    }

    /// Returns the misfit of the record, map or array that has this one at a name or an index.
    Misfit within(Object name) {
        return new Misfit(name, this, why);
    }

    IllegalArgumentException refusal() {
        var path = new StringBuilder();
        for (Misfit each = this; each.step != null; each = each.inner) {
            path.append(path.isEmpty() ? "" : ".").append(each.step);
        }
        return new IllegalArgumentException((path.isEmpty() ? "it" : path) + " " + why.get());
    }

    private static String words(Schema schema) {
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal it) {
            return "a number of " + it.getPrecision() + " digits, " + it.getScale() + " of them after the decimal"
                    + " point";
        }
        return switch (schema.getType()) {
            case ENUM -> "one of " + schema.getEnumSymbols();
            case UNION -> String.join(" or ", schema.getTypes().stream().map(Misfit::words).toList());
            case BYTES -> "bytes in Base64";
            case FIXED -> schema.getFixedSize() + " bytes in Base64";
            case RECORD -> "a record " + schema.getName();
            default -> schema.getLogicalType() == null ? schema.getName() : schema.getLogicalType().getName();
        };
    }
}
