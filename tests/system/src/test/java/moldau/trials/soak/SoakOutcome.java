package moldau.trials.soak;

import java.util.List;

/// One row of the report.
///
/// @param figures what was done and measured
/// @param misses the goals that were missed
record SoakOutcome(String figures, List<String> misses) {}
