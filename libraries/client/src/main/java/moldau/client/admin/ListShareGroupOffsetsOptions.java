package moldau.client.admin;

/// Options for [Admin#listShareGroupOffsets].
public class ListShareGroupOffsetsOptions extends AbstractOptions<ListShareGroupOffsetsOptions> {
}
