package moldau.client.admin;

/// Options for [Admin#listClientMetricsResources].
public class ListClientMetricsResourcesOptions extends AbstractOptions<ListClientMetricsResourcesOptions> {
}
