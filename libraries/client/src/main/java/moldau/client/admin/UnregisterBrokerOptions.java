package moldau.client.admin;

/// How a broker is struck off.
public class UnregisterBrokerOptions extends AbstractOptions<UnregisterBrokerOptions> {
}
