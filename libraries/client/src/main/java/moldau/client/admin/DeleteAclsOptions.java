package moldau.client.admin;

/// How rules are deleted.
public class DeleteAclsOptions extends AbstractOptions<DeleteAclsOptions> {
    @Override
    public DeleteAclsOptions timeoutMs(Integer timeoutMs) {
        return super.timeoutMs(timeoutMs);
    }
}
