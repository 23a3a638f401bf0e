package moldau.streams.engine.group;

import java.util.List;

/// What the application's settings say about who gets which task.
///
/// @param lagAcceptable records behind which state still counts as up to date:
///     `acceptable.recovery.lag`
/// @param warmupsMax tasks that warm up at a time: `max.warmup.replicas`
/// @param standbys copies of each task's state: `num.standby.replicas`
/// @param tags names of tags in which copies should differ: `rack.aware.assignment.tags`
public record AssignmentRules(long lagAcceptable, int warmupsMax, int standbys, List<String> tags) {}
