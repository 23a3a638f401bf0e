package moldau.records.format;

import java.util.List;

/// The field `_type` has the full name of a record's type. Without it, a deposit and a withdrawal that have the same
/// fields would be the same row.
public final class TypeNames {
    public static final String FIELD = "_type";

    private TypeNames() {}

    /// The branches that are records with a name.
    public static List<DataType.Fields> recordsOf(DataType type) {
        return type.branches().stream().filter(DataType.Fields.class::isInstance).map(DataType.Fields.class::cast)
                .filter(each -> each.name() != null).toList();
    }
}
