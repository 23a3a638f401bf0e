package moldau.streams.errors;

/// No topology has that name.
public class UnknownTopologyException extends StreamsException {
    private static final long serialVersionUID = 1;

    public UnknownTopologyException(String message, String namedTopology) {
        super(message + ": no topology is named " + namedTopology);
    }

    public UnknownTopologyException(String message, Throwable throwable, String namedTopology) {
        super(message + ": no topology is named " + namedTopology,
                throwable);
    }
}
