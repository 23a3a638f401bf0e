package moldau.streams.engine.http;

import java.util.Map;

/// What an address asks for beside the store and the key.
///
/// @param from first key of a range, as text; null for the first there is
/// @param to last key of a range; null for the last there is
/// @param since earliest start of a window, or end of a session, in milliseconds since 1970
/// @param until latest start of a window or session
/// @param limit how many rows at most
/// @param withCopies whether an old answer of a copy will do
record StoreRequest(String from, String to, long since, long until, int limit, boolean withCopies) {
    static final int LIMIT = 1_000;
    private static final int LIMIT_MAX = 100_000;

    /// @param given by name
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
            // Said below.
        }
        throw new QueryRefusal(400, name + " must be a whole number from 0 to " + most + ", not " + text);
    }
}
