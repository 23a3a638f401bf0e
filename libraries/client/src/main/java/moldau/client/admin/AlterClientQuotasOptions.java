package moldau.client.admin;

/// Options for [Admin#alterClientQuotas].
public class AlterClientQuotasOptions extends AbstractOptions<AlterClientQuotasOptions> {
    private boolean validateOnly;

    /// Sets whether the request is only checked, without being carried out.
    public AlterClientQuotasOptions validateOnly(boolean validateOnly) {
        this.validateOnly = validateOnly;
        return this;
    }

    public boolean validateOnly() {
        return validateOnly;
    }
}
