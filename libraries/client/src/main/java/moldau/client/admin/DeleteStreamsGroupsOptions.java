package moldau.client.admin;

/// How streams groups are deleted.
public class DeleteStreamsGroupsOptions extends AbstractOptions<DeleteStreamsGroupsOptions> {
}
