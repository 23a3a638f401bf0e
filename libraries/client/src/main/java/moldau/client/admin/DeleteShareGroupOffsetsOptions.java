package moldau.client.admin;

/// Options for [Admin#deleteShareGroupOffsets].
public class DeleteShareGroupOffsetsOptions extends AbstractOptions<DeleteShareGroupOffsetsOptions> {
}
