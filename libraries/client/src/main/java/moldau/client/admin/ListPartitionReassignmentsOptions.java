package moldau.client.admin;

/// Options for [Admin#listPartitionReassignments].
public class ListPartitionReassignmentsOptions extends AbstractOptions<ListPartitionReassignmentsOptions> {
}
