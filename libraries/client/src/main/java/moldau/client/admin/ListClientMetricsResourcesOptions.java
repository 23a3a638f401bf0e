package moldau.client.admin;

/// How subscriptions to clients' metrics are listed.
public class ListClientMetricsResourcesOptions extends AbstractOptions<ListClientMetricsResourcesOptions> {
}
