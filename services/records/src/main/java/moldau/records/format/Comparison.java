package moldau.records.format;

/// How two versions of a schema are compared.
///
/// @param isBackward whether the reader's version is the later one
/// @param isLenient whether a JSON writer is trusted to send no property that its schema does not name
public record Comparison(boolean isBackward, boolean isLenient) {
    /// The conflict of a field whose values change, given the field's names in both versions.
    public Conflict change(String ofReader, String ofWriter, String how) {
        return new Conflict(ofReader + ": " + how, isBackward ? ofWriter : ofReader);
    }
}
