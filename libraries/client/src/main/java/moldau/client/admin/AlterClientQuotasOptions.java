package moldau.client.admin;

/// How quotas are changed.
public class AlterClientQuotasOptions extends AbstractOptions<AlterClientQuotasOptions> {
    private boolean validateOnly;

    /// Whether it is only said what would be wrong.
    public AlterClientQuotasOptions validateOnly(boolean validateOnly) {
        this.validateOnly = validateOnly;
        return this;
    }

    public boolean validateOnly() {
        return validateOnly;
    }
}
