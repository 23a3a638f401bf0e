package moldau.client.admin;

/// Options for [Admin#createAcls].
public class CreateAclsOptions extends AbstractOptions<CreateAclsOptions> {
    @Override
    public CreateAclsOptions timeoutMs(Integer timeoutMs) {
        return super.timeoutMs(timeoutMs);
    }
}
