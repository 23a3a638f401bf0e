package moldau.client.admin;

/// How the offsets of share groups are asked for.
public class ListShareGroupOffsetsOptions extends AbstractOptions<ListShareGroupOffsetsOptions> {
}
