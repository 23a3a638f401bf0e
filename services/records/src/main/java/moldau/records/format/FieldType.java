package moldau.records.format;

/// What a schema asks a writer to give for one outermost field.
///
/// @param isRequired whether a value without the field is invalid
/// @param isNullable whether a required field may be null
public record FieldType(ValueType type, boolean isRequired, boolean isNullable) {}
