/// What a cluster's state consists of, and which of it goes with a copy of the cluster. Backups, restores, mirrors and
/// their comparison all go by this. Read [moldau.wire.inventory.StateKind] first.
package moldau.wire.inventory;
