/// Brings a cluster to what a YAML file says, and exports that file.
///
/// `ClusterFile` has one `FileSection` for each kind of state. A section reads its part of the file, and compares it
/// with the cluster. `ApplyRun` validates the resulting `PlannedChange`s, carries them out and verifies the result.
package moldau.apply;
