package moldau.client.common.errors;

/// The client lacks a permission on the group.
public class GroupAuthorizationException extends AuthorizationException {
    private static final long serialVersionUID = 1L;

    private final String groupId;

    public GroupAuthorizationException(String message) {
        this(message, null);
    }

    public GroupAuthorizationException(String message, String groupId) {
        super(message);
        this.groupId = groupId;
    }

    public static GroupAuthorizationException forGroupId(String groupId) {
        return new GroupAuthorizationException(
                "This client is not authorized to access the group " + groupId, groupId);
    }

    /// The group, or null if it is not known.
    public String groupId() {
        return groupId;
    }
}
