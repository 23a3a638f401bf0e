package moldau.streams.errors;

/// A topology that makes no sense: names used twice, parents that do not exist, topics whose
/// partitions do not match.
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
