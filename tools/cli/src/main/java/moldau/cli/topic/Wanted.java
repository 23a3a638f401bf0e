package moldau.cli.topic;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.wire.message.MetadataResponse;

/// The topics that a command line names. A word that begins with `^` is a regular expression for whole names.
///
/// @param pattern null if all of them are names
record Wanted(List<String> words, Pattern pattern) {
    static Wanted parse(List<String> words, Grammar grammar) {
        if (words.isEmpty()) throw grammar.misused("a topic is required");
        if (words.stream().noneMatch(Wanted::isPattern)) return new Wanted(words, null);
        var either = new ArrayList<String>();
        for (String each : words) either.add(isPattern(each) ? "(?:" + each + ")" : Pattern.quote(each));
        try {
            return new Wanted(words, Pattern.compile(String.join("|", either)));
        } catch (PatternSyntaxException e) {
            throw grammar.misused("'" + String.join(" ", words) + "' is not a valid regular expression: "
                    + e.getDescription());
        }
    }

    private static boolean isPattern(String word) {
        return word.startsWith("^");
    }

    /// Returns the topic if exactly one is named and there is no pattern, or else null.
    String only() {
        return words.size() == 1 && pattern == null ? words.getFirst() : null;
    }

    /// Returns the topic names, with patterns matched against the cluster's current topics.
    List<String> names(ClusterClients cluster, Grammar grammar) {
        if (pattern == null) return words;
        List<String> names = cluster.admin().topics().list().stream()
                .filter(each -> !each.isInternal())
                .map(MetadataResponse.Topic::name)
                .filter(each -> pattern.matcher(each).matches())
                .toList();
        if (names.isEmpty()) throw grammar.misused("no topic's name matches '" + String.join(" ", words) + "'");
        return names;
    }
}
