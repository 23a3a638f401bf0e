package moldau.streams.kstream;

/// Options of an operation that can be given a name.
interface NamedOperation<T extends NamedOperation<T>> {
    /// The same with the name that the operation's processor gets, instead of a generated one.
    T withName(String name);
}
