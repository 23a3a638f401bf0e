package moldau.client.admin;

/// Options for [Admin#updateFeatures].
public class UpdateFeaturesOptions extends AbstractOptions<UpdateFeaturesOptions> {
    private boolean validateOnly;

    /// Sets whether the request is only checked, without being carried out.
    public UpdateFeaturesOptions validateOnly(boolean validateOnly) {
        this.validateOnly = validateOnly;
        return this;
    }

    public boolean validateOnly() {
        return validateOnly;
    }
}
