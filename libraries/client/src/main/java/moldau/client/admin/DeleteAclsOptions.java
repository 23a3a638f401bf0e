package moldau.client.admin;

/// Options for [Admin#deleteAcls].
public class DeleteAclsOptions extends AbstractOptions<DeleteAclsOptions> {
    @Override
    public DeleteAclsOptions timeoutMs(Integer timeoutMs) {
        return super.timeoutMs(timeoutMs);
    }
}
