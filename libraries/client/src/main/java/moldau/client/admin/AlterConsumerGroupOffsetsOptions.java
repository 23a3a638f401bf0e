package moldau.client.admin;

/// Options for [Admin#alterConsumerGroupOffsets].
public class AlterConsumerGroupOffsetsOptions extends AbstractOptions<AlterConsumerGroupOffsetsOptions> {
}
