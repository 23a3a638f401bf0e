package moldau.wire.inventory;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A topic's list of throttled replicas (KIP-73), divided by who has written its `partition:broker` entries.
///
/// A move of Moldau's adds a *mark* for its partition, which is an entry with a broker id above two billion. All
/// entries of a marked partition belong to that move.
public record ThrottleList(List<String> ofUser, List<String> ofMoves) {
    public static final String OF_LEADERS = "leader.replication.throttled.replicas";
    public static final String OF_FOLLOWERS = "follower.replication.throttled.replicas";
    public static final List<String> KEYS = List.of(OF_LEADERS, OF_FOLLOWERS);
    private static final Pattern MARK = Pattern.compile("\\d{1,9}:2000000[01]\\d\\d");

    /// @param value of the setting, or null
    public static ThrottleList of(String value) {
        List<String> all = entries(value);
        Set<String> marked = partitions(all.stream().filter(ThrottleList::isMark).toList());
        var isOfMove = all.stream().collect(Collectors.partitioningBy(each -> marked.contains(partition(each))));
        return new ThrottleList(isOfMove.get(false), isOfMove.get(true));
    }

    /// @param value of the setting, or null
    public static List<String> entries(String value) {
        return value == null || value.isBlank() ? List.of() : Stream.of(value.split(",")).map(String::strip).toList();
    }

    public static boolean isMark(String entry) {
        return MARK.matcher(entry).matches();
    }

    /// Returns the value without the entries of moves.
    public String userValue() {
        return String.join(",", ofUser);
    }

    /// Returns what to store when somebody sets the list. A move keeps its entries, unless the new list names its
    /// partition or throttles everything.
    ///
    /// @param value null if the list is removed
    /// @return null if nothing is left
    public String replacedBy(String value) {
        List<String> wanted = entries(value);
        Set<String> named = partitions(wanted);
        List<String> kept = ofMoves.stream().filter(each -> !named.contains(partition(each))).toList();
        return kept.isEmpty() || wanted.contains("*") ? value
                : Stream.concat(wanted.stream(), kept.stream()).collect(Collectors.joining(","));
    }

    private static Set<String> partitions(List<String> entries) {
        return entries.stream().map(ThrottleList::partition).collect(Collectors.toSet());
    }

    private static String partition(String entry) {
        return entry.substring(0, entry.indexOf(':') + 1);
    }
}
