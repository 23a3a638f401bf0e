package moldau.client.common.errors;

/// What was asked for by name is not there.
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

    /// Its name; null if that is not known.
    public String resource() {
        return resource;
    }
}
