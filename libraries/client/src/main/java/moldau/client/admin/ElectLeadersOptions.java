package moldau.client.admin;

/// How leaders are elected.
public class ElectLeadersOptions extends AbstractOptions<ElectLeadersOptions> {
}
