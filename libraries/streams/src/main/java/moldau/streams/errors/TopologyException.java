package moldau.streams.errors;

/// The topology is invalid, for example because of a duplicate name, a missing parent, or topics whose partition counts
/// do not match.
public class TopologyException extends StreamsException {
    private static final long serialVersionUID = 1;

    public TopologyException(String message) {
        super("Invalid topology" + (message == null ? "" : ": " + message));
    }

    public TopologyException(String message, Throwable throwable) {
        super("Invalid topology" + (message == null ? "" : ": " + message), throwable);
    }

    public TopologyException(Throwable throwable) {
        super(throwable);
    }
}
