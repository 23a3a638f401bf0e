package moldau.client.admin;

/// Options for [Admin#deleteConsumerGroups].
public class DeleteConsumerGroupsOptions extends AbstractOptions<DeleteConsumerGroupsOptions> {
}
