package moldau.records.format;

/// What a schema says about one outermost field, in terms that all formats share.
///
/// @param isRequired whether a value without the field is invalid
/// @param isNullable whether a required field may be null
/// @param isWhole whether it is an integer in a format that would store `1.0` as it is written
public record FieldType(Kind kind, boolean isRequired, boolean isNullable, boolean isWhole) {
    public FieldType(Kind kind, boolean isRequired) {
        this(kind, isRequired, false, false);
    }

    public enum Kind {
        TEXT,
        NUMBER,
        BOOLEAN,
        /// An object or a list.
        STRUCTURE,
        /// Several of the above.
        ANY
    }
}
