package moldau.client.admin;

/// How groups are deleted.
public class DeleteConsumerGroupsOptions extends AbstractOptions<DeleteConsumerGroupsOptions> {
}
