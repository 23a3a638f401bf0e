package moldau.client.admin;

/// How records are deleted.
public class DeleteRecordsOptions extends AbstractOptions<DeleteRecordsOptions> {
}
