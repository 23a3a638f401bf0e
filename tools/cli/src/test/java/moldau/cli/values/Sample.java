package moldau.cli.values;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// A random value in each of its spellings, with the judgments of its format's library.
///
/// @param payload what follows the schema's id, as the library writes it
/// @param plain as people write it: JSON, with a [Choice] where the JSON does not show the type
/// @param standard the JSON of the format's specification, as the library writes it
/// @param isPayload whether the library reads these bytes as the value
/// @param isStandard whether the library reads this JSON as the value
record Sample(
        byte[] payload, Map<String, Object> plain, String standard, Predicate<byte[]> isPayload,
        Predicate<String> isStandard) {

    /// A value of a field that may have other types too.
    ///
    /// @param branch the name by which Avro knows its type; null if it needs none
    record Choice(String branch, Object value) {}

    /// A random schema, which makes values.
    interface Source {
        String schema();

        Sample next();
    }

    /// The JSON of a plain value, in which each choice names its branch.
    static Object json(Object plain) {
        return switch (plain) {
            case Choice it -> it.branch == null ? json(it.value) : Map.of(it.branch, json(it.value));
            case List<?> list -> list.stream().map(Sample::json).toList();
            case Map<?, ?> map -> {
                var copy = new LinkedHashMap<Object, Object>(map);
                copy.replaceAll((_, each) -> json(each));
                yield copy;
            }
            case null, default -> plain;
        };
    }
}
