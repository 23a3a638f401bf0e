package moldau.client.admin;

/// Options for [Admin#unregisterController].
public class UnregisterControllerOptions extends AbstractOptions<UnregisterControllerOptions> {
}
