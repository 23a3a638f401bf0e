package moldau.streams.kstream;

/// Options of an operation that can be given a name.
interface NamedOperation<T extends NamedOperation<T>> {
    /// Returns these options with an explicit processor name instead of a generated one.
    T withName(String name);
}
