package moldau.client.admin;

/// How rules are made.
public class CreateAclsOptions extends AbstractOptions<CreateAclsOptions> {
    @Override
    public CreateAclsOptions timeoutMs(Integer timeoutMs) {
        return super.timeoutMs(timeoutMs);
    }
}
