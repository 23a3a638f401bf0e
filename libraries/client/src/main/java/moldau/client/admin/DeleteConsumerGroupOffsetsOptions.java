package moldau.client.admin;

/// How committed offsets are forgotten.
public class DeleteConsumerGroupOffsetsOptions extends AbstractOptions<DeleteConsumerGroupOffsetsOptions> {
}
