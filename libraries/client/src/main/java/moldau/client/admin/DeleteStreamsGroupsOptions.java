package moldau.client.admin;

/// Options for [Admin#deleteStreamsGroups].
public class DeleteStreamsGroupsOptions extends AbstractOptions<DeleteStreamsGroupsOptions> {
}
