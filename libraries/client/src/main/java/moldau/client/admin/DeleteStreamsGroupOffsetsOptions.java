package moldau.client.admin;

/// How offsets of a streams group are forgotten.
public class DeleteStreamsGroupOffsetsOptions extends AbstractOptions<DeleteStreamsGroupOffsetsOptions> {
}
