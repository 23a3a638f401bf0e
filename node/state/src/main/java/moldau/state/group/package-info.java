/// The group coordinator of one `__consumer_offsets` partition, as a machine on that partition's log.
///
/// Begin with `GroupCoordinator`, which has one method for each API. Each of the four protocols has a package:
/// `classic`, `consumer`, `share` and `streams`. Committed offsets are in `offsets`, and what all use is in `common`.
///
/// What a commit costs: one record for each partition, one batch, one tree look-up; no timer is
/// touched (see `Alarms`). A heartbeat changes one number. A join walks the members once.
package moldau.state.group;
