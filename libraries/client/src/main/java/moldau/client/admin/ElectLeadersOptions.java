package moldau.client.admin;

/// Options for [Admin#electLeaders].
public class ElectLeadersOptions extends AbstractOptions<ElectLeadersOptions> {
}
