package moldau.console.api;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Recognizes the internal topics of Streams applications. No metadata marks them, but their names have the form
/// `APPLICATION-NAME-changelog`, and the application's id is also that of its group.
final class StreamsTopics {
    private static final Pattern INTERNAL = Pattern.compile(
            "(.+-.+)-(?:changelog|repartition|subscription-(?:registration|response)(?:-\\d+)?-topic)");
    /// Matches the names that Streams generates. Such a topic counts as internal even after the application's group has
    /// expired.
    private static final Pattern GENERATED = Pattern.compile(
            ".+-(?:KSTREAM|KTABLE|COGROUPKSTREAM)-[A-Z-]+-\\d{10}(?:-[a-z-]+)?-(?:changelog|repartition|topic)");

    private StreamsTopics() {}

    static boolean isInternal(String topic, Set<String> groups) {
        if (GENERATED.matcher(topic).matches()) return true;
        Matcher parts = INTERNAL.matcher(topic);
        if (!parts.matches()) return false;
        String start = parts.group(1);
        for (int end = start.indexOf('-'); end >= 0; end = start.indexOf('-', end + 1)) {
            if (groups.contains(start.substring(0, end))) return true;
        }
        return false;
    }
}
