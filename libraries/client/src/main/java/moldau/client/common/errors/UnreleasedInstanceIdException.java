package moldau.client.common.errors;

/// The group.instance.id still belongs to another member.
public class UnreleasedInstanceIdException extends ApiException {
    private static final long serialVersionUID = 1L;

    public UnreleasedInstanceIdException(String message) {
        super(message);
    }
}
