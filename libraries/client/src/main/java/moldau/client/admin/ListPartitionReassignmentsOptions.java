package moldau.client.admin;

/// How moves are asked for.
public class ListPartitionReassignmentsOptions extends AbstractOptions<ListPartitionReassignmentsOptions> {
}
