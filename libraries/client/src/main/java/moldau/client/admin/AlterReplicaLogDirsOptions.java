package moldau.client.admin;

/// Options for [Admin#alterReplicaLogDirs].
public class AlterReplicaLogDirsOptions extends AbstractOptions<AlterReplicaLogDirsOptions> {
}
