package moldau.streams.engine.http;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// How a query has come to an instance. A user's request has neither of the two headers.
///
/// @param path the original request's path and query string
/// @param count how often the query has been forwarded
/// @param partitions the only ones to read. The asking instance names them, because two instances may disagree on
///     where a partition is. Empty if the query is for the whole store
record QueryHop(String path, int count, Set<Integer> partitions) {
    /// A query is forwarded at most twice: to any instance that has the store, and then to the key's owner.
    static final int COUNT_MAX = 2;
    private static final String HOPS = "Moldau-Hops";
    private static final String PARTITIONS = "Moldau-Partitions";

    /// @param headers gives the value of a request's header, or null
    static QueryHop of(String path, UnaryOperator<String> headers) {
        String hops = headers.apply(HOPS);
        Set<Integer> partitions = new TreeSet<>();
        if (headers.apply(PARTITIONS) instanceof String named) {
            if (!Arrays.stream(named.split(",", -1)).allMatch(each -> each.matches("[0-9]{1,9}"))) {
                throw new QueryRefusal(400, PARTITIONS + " must be numbers with commas between them, not " + named);
            }
            for (String each : named.split(",")) partitions.add(Integer.valueOf(each));
        }
        return new QueryHop(path, hops == null ? 0 : hops.equals("1") ? 1 : COUNT_MAX, partitions);
    }

    QueryHop next() {
        return new QueryHop(path, count + 1, Set.of());
    }

    /// The hop to an instance that is to read these partitions, and to forward nothing.
    QueryHop last(Set<Integer> its) {
        return new QueryHop(path, COUNT_MAX, its);
    }

    Map<String, String> headers() {
        Map<String, String> headers = new HashMap<>(Map.of(HOPS, Integer.toString(count)));
        if (partitions.isEmpty()) return headers;
        headers.put(PARTITIONS, partitions.stream().map(String::valueOf).collect(Collectors.joining(",")));
        return headers;
    }
}
