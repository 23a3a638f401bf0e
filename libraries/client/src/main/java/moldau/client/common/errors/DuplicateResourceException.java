package moldau.client.common.errors;

/// One request names the same thing twice.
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

    /// Its name; null if that is not known.
    public String resource() {
        return resource;
    }
}
