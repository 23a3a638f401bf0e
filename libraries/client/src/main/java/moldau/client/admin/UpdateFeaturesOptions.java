package moldau.client.admin;

/// How levels of features are changed.
public class UpdateFeaturesOptions extends AbstractOptions<UpdateFeaturesOptions> {
    private boolean validateOnly;

    /// Whether it is only said what would be wrong.
    public UpdateFeaturesOptions validateOnly(boolean validateOnly) {
        this.validateOnly = validateOnly;
        return this;
    }

    public boolean validateOnly() {
        return validateOnly;
    }
}
