/// Committed offsets of groups of every type: commit, fetch, deletion and expiry.
///
/// Begin with `Offsets` and `Commits`.
package moldau.state.group.offsets;
