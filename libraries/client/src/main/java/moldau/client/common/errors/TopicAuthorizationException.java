package moldau.client.common.errors;

import java.util.Set;

/// The client lacks a permission on these topics.
public class TopicAuthorizationException extends AuthorizationException {
    private static final long serialVersionUID = 1L;

    private final Set<String> unauthorizedTopics;

    public TopicAuthorizationException(String message) {
        this(message, Set.of());
    }

    public TopicAuthorizationException(Set<String> unauthorizedTopics) {
        this("This client is not authorized to access the topics " + unauthorizedTopics, unauthorizedTopics);
    }

    public TopicAuthorizationException(String message, Set<String> unauthorizedTopics) {
        super(message);
        this.unauthorizedTopics = Set.copyOf(unauthorizedTopics);
    }

    public Set<String> unauthorizedTopics() {
        return unauthorizedTopics == null ? Set.of() : unauthorizedTopics;
    }
}
