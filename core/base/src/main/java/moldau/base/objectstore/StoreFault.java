package moldau.base.objectstore;

/// An operation of an [ObjectStore] has failed. This is always retriable.
public final class StoreFault extends RuntimeException {
    private static final long serialVersionUID = 1;

    public StoreFault(String message, Throwable cause) {
        super(message, cause);
    }
}
