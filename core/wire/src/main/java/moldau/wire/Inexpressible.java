package moldau.wire;

/// A message cannot be written at this version: a field that would be lost has a value which the
/// reader must know of. The message names the field. It is our mistake, or an older peer is asked
/// for something it cannot do.
public final class Inexpressible extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean isTooLong;

    public Inexpressible(String message) {
        this(message, false);
    }

    private Inexpressible(String message, boolean isTooLong) {
        super(message);
        this.isTooLong = isTooLong;
    }

    static Inexpressible stringOf(int bytes) {
        return new Inexpressible("string of " + bytes + " bytes, at most " + WireReader.STRING_BYTES_MAX, true);
    }

    /// Whether a string is too long for any version. A client can cause that, where its texts are joined.
    public boolean isTooLong() {
        return isTooLong;
    }

    /// `field` differs from its default but does not exist at `version`.
    public static Inexpressible at(String field, int version) {
        return new Inexpressible(field + " is set but is not supported in version " + version);
    }
}
