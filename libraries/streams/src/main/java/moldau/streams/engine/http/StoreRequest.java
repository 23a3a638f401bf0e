package moldau.streams.engine.http;

import java.util.Map;

/// The query parameters of a store request.
///
/// @param from the first key of a range, as text; null for no lower bound
/// @param to the last key of a range; null for no upper bound
/// @param since the earliest window start or session end, in epoch milliseconds
/// @param until the latest start of a window or session
/// @param limit the maximum number of rows
/// @param includesStale whether stale results from a standby replica are acceptable
record StoreRequest(String from, String to, long since, long until, int limit, boolean includesStale) {
    static final int LIMIT = 1_000;
    private static final int LIMIT_MAX = 100_000;

    /// @param given the URL's query parameters, by name
    static StoreRequest of(Map<String, String> given) {
        return new StoreRequest(given.get("from"), given.get("to"), number(given, "since", 0, Long.MAX_VALUE),
                number(given, "until", Long.MAX_VALUE, Long.MAX_VALUE),
                (int) number(given, "limit", LIMIT, LIMIT_MAX), "true".equals(given.get("stale")));
    }

    private static long number(Map<String, String> given, String name, long otherwise, long most) {
        String text = given.get(name);
        if (text == null) return otherwise;
        try {
            long number = Long.parseLong(text);
            if (number >= 0 && number <= most) return number;
        } catch (NumberFormatException _) {
            // The exception below reports this case too.
        }
        throw new QueryRefusal(400, name + " must be a whole number from 0 to " + most + ", not " + text);
    }
}
