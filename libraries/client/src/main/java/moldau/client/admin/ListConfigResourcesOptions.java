package moldau.client.admin;

/// Options for [Admin#listConfigResources].
public class ListConfigResourcesOptions extends AbstractOptions<ListConfigResourcesOptions> {
}
