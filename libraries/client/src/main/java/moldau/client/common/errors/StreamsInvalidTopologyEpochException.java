package moldau.client.common.errors;

/// The topology's epoch does not follow the group's.
public class StreamsInvalidTopologyEpochException extends ApiException {
    private static final long serialVersionUID = 1L;

    public StreamsInvalidTopologyEpochException(String message) {
        super(message);
    }
}
