package moldau.client.admin;

/// How resources that have configs are listed.
public class ListConfigResourcesOptions extends AbstractOptions<ListConfigResourcesOptions> {
}
