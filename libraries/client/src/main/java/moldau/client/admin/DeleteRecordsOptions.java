package moldau.client.admin;

/// Options for [Admin#deleteRecords].
public class DeleteRecordsOptions extends AbstractOptions<DeleteRecordsOptions> {
}
