package moldau.client.admin;

/// How offsets are committed for a streams group.
public class AlterStreamsGroupOffsetsOptions extends AbstractOptions<AlterStreamsGroupOffsetsOptions> {
}
