package moldau.client.admin;

/// Options for [Admin#deleteConsumerGroupOffsets].
public class DeleteConsumerGroupOffsetsOptions extends AbstractOptions<DeleteConsumerGroupOffsetsOptions> {
}
