package moldau.client.common.errors;

/// The named resource does not exist.
public class ResourceNotFoundException extends ApiException {
    private static final long serialVersionUID = 1L;

    private final String resource;

    public ResourceNotFoundException(String message) {
        this((String) null, message);
    }

    public ResourceNotFoundException(String message, Throwable cause) {
        this(null, message, cause);
    }

    public ResourceNotFoundException(String resource, String message) {
        super(message);
        this.resource = resource;
    }

    public ResourceNotFoundException(String resource, String message, Throwable cause) {
        super(message, cause);
        this.resource = resource;
    }

    /// Returns the resource's name, or null if it is unknown.
    public String resource() {
        return resource;
    }
}
