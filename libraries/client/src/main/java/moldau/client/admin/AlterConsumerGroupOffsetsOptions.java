package moldau.client.admin;

/// How offsets are committed for a group.
public class AlterConsumerGroupOffsetsOptions extends AbstractOptions<AlterConsumerGroupOffsetsOptions> {
}
