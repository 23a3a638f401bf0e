package moldau.client.admin;

/// Options for [Admin#unregisterBroker].
public class UnregisterBrokerOptions extends AbstractOptions<UnregisterBrokerOptions> {
}
