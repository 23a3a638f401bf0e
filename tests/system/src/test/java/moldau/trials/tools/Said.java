package moldau.trials.tools;

import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// What a tool said before it ended.
///
/// @param exit its exit code
record Said(int exit, String out, String err) {
    Stream<String> parts() {
        return Stream.of("" + exit, out, err);
    }

    /// From the [#parts] of one after the other.
    static List<Said> allOf(List<String> parts) {
        return parts.stream().gather(Gatherers.windowFixed(3))
                .map(each -> new Said(Integer.parseInt(each.get(0)), each.get(1), each.get(2))).toList();
    }
}
