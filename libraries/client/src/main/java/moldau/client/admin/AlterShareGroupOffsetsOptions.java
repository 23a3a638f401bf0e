package moldau.client.admin;

/// How a share group is put to other offsets.
public class AlterShareGroupOffsetsOptions extends AbstractOptions<AlterShareGroupOffsetsOptions> {
}
