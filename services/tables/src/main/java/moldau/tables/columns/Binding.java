package moldau.tables.columns;

import java.util.List;
import moldau.records.format.ValueType;
import org.apache.iceberg.types.Type;

/// Where the values of one place in a schema go in a table.
///
/// @param field null for the elements of a list or a map
/// @param isJson whether the column is a string that holds any value as JSON
/// @param parts of a struct its fields that have columns, and of a list or a map its elements
public record Binding(Declared.Field field, ValueType declared, int id, Type column, boolean isJson,
        List<Binding> parts) {}
