/// Copies a task's store files between instances, which is faster than restoring from changelogs. [SnapshotServer]
/// serves them, [SnapshotFetch] downloads them over a [SnapshotConnection], and [SnapshotFolder] installs them. A
/// [SnapshotArchive] keeps snapshots for when no running instance has the state.
package moldau.streams.engine.snapshot;
