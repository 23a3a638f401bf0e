/// Backups of a cluster in a directory or a bucket, and restores from them. All of it is a client of the cluster, so
/// the commands and a node's schedule share it.
///
/// ```text
///   Backup:   cluster ─► Inventory, ClusterCut, PartitionBackup ─► BackupStore: record files, then the Manifest
///   Restore:  BackupStore ─► RestorePlan ─► checks ─► PartitionRestore, ClusterState ─► cluster
/// ```
///
/// Read [moldau.backup.Manifest] first. docs/reference/backup.md describes the format.
package moldau.backup;
