package moldau.client.admin;

/// How a controller is struck off.
public class UnregisterControllerOptions extends AbstractOptions<UnregisterControllerOptions> {
}
