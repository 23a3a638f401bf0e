package moldau.client.admin;

/// Options for [Admin#alterStreamsGroupOffsets].
public class AlterStreamsGroupOffsetsOptions extends AbstractOptions<AlterStreamsGroupOffsetsOptions> {
}
