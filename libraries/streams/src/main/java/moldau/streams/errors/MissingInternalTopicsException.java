package moldau.streams.errors;

import java.util.List;

/// Internal topics that must exist do not.
public class MissingInternalTopicsException extends StreamsException {
    private static final long serialVersionUID = 1;

    private final List<String> topics;

    public MissingInternalTopicsException(String message, List<String> topics) {
        super(message);
        this.topics = List.copyOf(topics);
    }

    public List<String> topics() {
        return topics;
    }
}
