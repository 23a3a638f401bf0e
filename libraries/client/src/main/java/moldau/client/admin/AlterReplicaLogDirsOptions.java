package moldau.client.admin;

/// How replicas are moved between directories.
public class AlterReplicaLogDirsOptions extends AbstractOptions<AlterReplicaLogDirsOptions> {
}
