package moldau.client.common.errors;

/// A request names the same resource twice.
public class DuplicateResourceException extends ApiException {
    private static final long serialVersionUID = 1L;

    private final String resource;

    public DuplicateResourceException(String message) {
        this((String) null, message);
    }

    public DuplicateResourceException(String message, Throwable cause) {
        this(null, message, cause);
    }

    public DuplicateResourceException(String resource, String message) {
        super(message);
        this.resource = resource;
    }

    public DuplicateResourceException(String resource, String message, Throwable cause) {
        super(message, cause);
        this.resource = resource;
    }

    /// Returns the resource's name, or null if it is unknown.
    public String resource() {
        return resource;
    }
}
