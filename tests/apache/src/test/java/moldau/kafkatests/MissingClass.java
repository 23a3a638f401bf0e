package moldau.kafkatests;

/// Thrown by whatever of Apache's main jars the product has no counterpart of.
public final class MissingClass extends LinkageError {
    public MissingClass(String what) {
        super(what);
    }
}
