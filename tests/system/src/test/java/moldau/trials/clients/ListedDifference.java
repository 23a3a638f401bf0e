package moldau.trials.clients;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/// A result of [RandomCalls] that is meant to differ between the two clients. Differences after which their states
/// would part are avoided by the program, with a comment at each place.
///
/// @param situation how its row in `differences.md` begins
/// @param explains takes Apache's result and ours
record ListedDifference(String situation, BiPredicate<String, String> explains) {
    private static final String NO_MEMBER = " -> NAME, no generation, no member id, .*";
    private static final String LAST_MEMBER = " -> NAME, the last generation, the last member id, .*";
    private static final String FENCED = "((InvalidProducerEpoch|ProducerFenced)Exception)";

    static final List<ListedDifference> ALL = List.of(
            of("`groupMetadata()` after `unsubscribe`, with", "groupMetadata after unsubscribe" + NO_MEMBER,
                    ".*" + LAST_MEMBER),
            of("`groupMetadata()` after `unsubscribe` and `assign`", "groupMetadata after assign" + LAST_MEMBER,
                    ".*" + NO_MEMBER),
            of("an expelled consumer commits before its next poll",
                    "a commit with the consumer protocol when out -> true", ".* when out -> false"),
            of("`close` after `unsubscribe`", "listener -> \\[lost as NAME, no generation, [^,]*, [^,]*"
                    + "(, lost [ab]-. twice( too late)?)+]", "listener -> \\[]"),
            of("`send` in a transaction that", "callbacks -> \\[" + FENCED + "{2}]", "callbacks -> \\[" + FENCED + "]"),
            of("`sendOffsetsToTransaction` without", "sendOffsetsToTransaction without anything -> ok",
                    ".* without anything -> IllegalStateException"),
            new ListedDifference("the position is committed without a leader epoch", ListedDifference::hasMoreEpochs));

    private static ListedDifference of(String situation, String apaches, String ours) {
        return new ListedDifference(situation, (one, two) -> one.matches(apaches) && two.matches(ours));
    }

    private static boolean hasMoreEpochs(String apaches, String ours) {
        return apaches.startsWith("epochs -> ")
                && ours.matches(Pattern.quote(apaches).replace(".empty", "\\E(\\.empty|\\[0])\\Q"));
    }
}
