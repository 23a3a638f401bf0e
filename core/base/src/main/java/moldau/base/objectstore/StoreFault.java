package moldau.base.objectstore;

/// An [ObjectStore] did not do what it was asked. Never final: whoever asked tries again later.
public final class StoreFault extends RuntimeException {
    private static final long serialVersionUID = 1;

    public StoreFault(String message, Throwable cause) {
        super(message, cause);
    }
}
