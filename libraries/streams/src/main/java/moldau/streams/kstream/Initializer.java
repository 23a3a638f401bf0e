package moldau.streams.kstream;

/// Makes the aggregate with which a new key begins.
@FunctionalInterface
public interface Initializer<VAgg> {
    VAgg apply();
}
