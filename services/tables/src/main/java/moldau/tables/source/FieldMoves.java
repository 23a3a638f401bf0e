package moldau.tables.source;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// What has become of the names of a database's columns. A row's rest has its parts under these names.
///
/// @param gone the earlier names of the columns that were dropped or renamed
/// @param renamed the earlier name of each renamed column, by its later one
public record FieldMoves(Set<String> gone, Map<String, String> renamed) {
    public static final FieldMoves NONE = new FieldMoves(Set.of(), Map.of());

    /// @param origins as [ColumnAlignment#of] gives them
    static FieldMoves of(Collection<String> earlier, Map<String, String> origins) {
        return new FieldMoves(
                earlier.stream().filter(each -> !each.equals(origins.get(each))).collect(Collectors.toSet()),
                origins.entrySet().stream().filter(each -> !each.getKey().equals(each.getValue()))
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    public String earlierName(String field) {
        return renamed.getOrDefault(field, field);
    }
}
