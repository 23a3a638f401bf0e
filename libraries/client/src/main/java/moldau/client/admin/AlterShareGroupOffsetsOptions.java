package moldau.client.admin;

/// Options for [Admin#alterShareGroupOffsets].
public class AlterShareGroupOffsetsOptions extends AbstractOptions<AlterShareGroupOffsetsOptions> {
}
