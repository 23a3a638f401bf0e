package moldau.client.admin;

/// Options for [Admin#deleteStreamsGroupOffsets].
public class DeleteStreamsGroupOffsetsOptions extends AbstractOptions<DeleteStreamsGroupOffsetsOptions> {
}
