package moldau.client.admin;

/// How a share group is made to forget topics.
public class DeleteShareGroupOffsetsOptions extends AbstractOptions<DeleteShareGroupOffsetsOptions> {
}
