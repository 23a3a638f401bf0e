/// Copies the files of a task's stores from one instance to another, which is faster than to read their changelogs.
/// [SnapshotServer] has them, [SnapshotFetch] gets them over a [SnapshotConnection], and [SnapshotFolder] puts them in
/// place. A [SnapshotArchive] keeps them for when no instance is left.
package moldau.streams.engine.snapshot;
