package moldau.registry.format;

/// What a schema says about one outermost field, in terms that all formats share.
///
/// @param isRequired whether a value without the field is invalid
public record FieldType(Kind kind, boolean isRequired) {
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
