package moldau.streams.kstream;

import java.util.Objects;
import moldau.streams.errors.TopologyException;

/// The name of an operation's processor. It stays the same when the topology changes, whereas generated names are
/// numbered by position.
public final class Named implements NamedOperation<Named> {
    /// The placeholder that requests a generated name.
    static final Named GENERATED = new Named(null);

    /// The same limit as for topic names, because these names become part of them.
    private static final int CHARACTERS_MAX = 249;

    private final String name;

    private Named(String name) {
        this.name = name;
    }

    public static Named as(String name) {
        Objects.requireNonNull(name, "name is null");
        validate(name);
        return new Named(name);
    }

    @Override
    public Named withName(String name) {
        return as(name);
    }

    /// Returns the name, or null if one will be generated.
    public String name() {
        return name;
    }

    /// Rejects a name that cannot be part of a topic name. Null, which means no name, is accepted.
    static void validate(String name) {
        if (name == null) return;
        if (name.isEmpty() || name.equals(".") || name.equals("..") || name.length() > CHARACTERS_MAX
                || !name.chars().allMatch(c -> legal((char) c))) {
            throw new TopologyException("'" + name + "' cannot become part of a topic's name. Use 1 to "
                    + CHARACTERS_MAX + " of a-z, A-Z, 0-9, '.', '_' and '-', and neither '.' nor '..' alone.");
        }
    }

    private static boolean legal(char c) {
        return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9'
                || c == '.' || c == '_' || c == '-';
    }
}
