package moldau.analytics.count;

/// A page as users name it in a funnel or an exclusion. A page of a subdomain has its host in front of its path.
public final class PagePattern {
    private PagePattern() {}

    /// @param pattern a path, which matches on every host of the site, or a host with a path. A `*` at its end stands
    ///     for any rest.
    public static boolean matches(String pattern, String page) {
        int start = pattern.startsWith("/") ? Math.max(0, page.indexOf('/')) : 0;
        boolean isPrefix = pattern.endsWith("*");
        int length = pattern.length() - (isPrefix ? 1 : 0);
        return page.regionMatches(start, pattern, 0, length) && (isPrefix || page.length() == start + length);
    }
}
