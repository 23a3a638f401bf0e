package moldau.records.key;

/// A writer refuses a key, because it cannot tell its partition. The message says why, and the writer adds the name of
/// the option that decides.
public final class AmbiguousKey extends RuntimeException {
    private static final long serialVersionUID = 1;

    AmbiguousKey(String why) {
        super("the partition of a key is unknown, because " + why, null, false, false);
    }
}
