/// What the group protocols have in common: the groups by id, their records, timers and settings.
///
/// Begin with `Group` and `GroupRecord`.
package moldau.state.group.common;
