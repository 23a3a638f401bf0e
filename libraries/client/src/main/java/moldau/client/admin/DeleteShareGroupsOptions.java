package moldau.client.admin;

/// Options for [Admin#deleteShareGroups].
public class DeleteShareGroupsOptions extends AbstractOptions<DeleteShareGroupsOptions> {
}
