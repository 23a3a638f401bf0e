package moldau.client.admin;

/// How share groups are deleted.
public class DeleteShareGroupsOptions extends AbstractOptions<DeleteShareGroupsOptions> {
}
