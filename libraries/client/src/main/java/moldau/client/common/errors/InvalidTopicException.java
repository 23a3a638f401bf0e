package moldau.client.common.errors;

import java.util.Set;

/// The topic's name is invalid.
public class InvalidTopicException extends InvalidConfigurationException {
    private static final long serialVersionUID = 1L;

    /// Not part of what is serialized: only the message travels.
    private final Set<String> invalidTopics;

    public InvalidTopicException() {
        this.invalidTopics = Set.of();
    }

    public InvalidTopicException(String message) {
        super(message);
        this.invalidTopics = Set.of();
    }

    public InvalidTopicException(Throwable cause) {
        super(cause);
        this.invalidTopics = Set.of();
    }

    public InvalidTopicException(String message, Throwable cause) {
        super(message, cause);
        this.invalidTopics = Set.of();
    }

    public InvalidTopicException(Set<String> invalidTopics) {
        this("Invalid topic names: " + invalidTopics, invalidTopics);
    }

    public InvalidTopicException(String message, Set<String> invalidTopics) {
        super(message);
        this.invalidTopics = Set.copyOf(invalidTopics);
    }

    public Set<String> invalidTopics() {
        return invalidTopics == null ? Set.of() : invalidTopics;
    }
}
