package moldau.streams.kstream;

/// Creates the initial aggregate of a new key.
@FunctionalInterface
public interface Initializer<VAgg> {
    VAgg apply();
}
