package moldau.cli.sql;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import moldau.registry.format.FieldType;
import moldau.registry.format.ParsedSchema;

/// The fields that schemas declare as numbers. JSON does not show that a text in quotes is one, or that one is exact.
///
/// @param decimals those of `all` that must not be rounded
record DeclaredNumbers(Set<String> all, Set<String> decimals) {
    static final DeclaredNumbers NONE = new DeclaredNumbers(Set.of(), Set.of());

    /// @param message of Protobuf; null for other formats
    static DeclaredNumbers of(List<ParsedSchema> schemas, String message) {
        var declared = new DeclaredNumbers(new HashSet<>(), new HashSet<>());
        for (ParsedSchema each : schemas) {
            each.fields(message).forEach((name, type) -> {
                if (type.kind() == FieldType.Kind.NUMBER) declared.all.add(name);
            });
            declared.decimals.addAll(each.decimalFields());
        }
        return declared;
    }
}
