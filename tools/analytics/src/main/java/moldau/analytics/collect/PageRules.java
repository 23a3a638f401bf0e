package moldau.analytics.collect;

import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import moldau.analytics.count.PagePattern;

/// What a site's owner decides about pages: which query parameters tell them apart, and which requests do not count.
public final class PageRules {
    public static final PageRules DEFAULT = new PageRules(List.of(), List.of(), List.of());
    /// The query parameters that identify WordPress posts and pages. They are kept only if numeric, so they hold no
    /// personal data.
    private static final List<String> NUMBERED = List.of("p", "page_id");

    private final List<String> parameters;
    private final List<String> excludedPages;
    private final Networks excludedAddresses;
    private final List<String> pagesWithIds;

    /// @param parameters of the query that are part of a page's name
    /// @param excludedPages see [PagePattern]
    /// @param excludedAddresses addresses, or networks such as `10.0.0.0/8`
    /// @throws IllegalArgumentException if one has another form
    public PageRules(List<String> parameters, List<String> excludedPages, List<String> excludedAddresses) {
        this(parameters, excludedPages, excludedAddresses, List.of());
    }

    /// @param pagesWithIds the paths in which a random code is a page's name and no secret; see [PagePattern]
    public PageRules(List<String> parameters, List<String> excludedPages, List<String> excludedAddresses,
            List<String> pagesWithIds) {
        for (String each : parameters) {
            if (each.matches("[\\w.-]{1,50}")) continue;
            throw new IllegalArgumentException("a page parameter is a name such as id, not '" + each + "'");
        }
        this.parameters = List.copyOf(parameters);
        this.excludedPages = paths(excludedPages, "an excluded path");
        this.excludedAddresses = new Networks(excludedAddresses, "an excluded address");
        this.pagesWithIds = paths(pagesWithIds, "a path with ids");
    }

    private static List<String> paths(List<String> patterns, String what) {
        for (String each : patterns) {
            if (each.matches("([a-z0-9-]+(\\.[a-z0-9-]+)+)?/[^*]*\\*?")) continue;
            throw new IllegalArgumentException(what + " looks like /login, /admin/* or test.example.com/*,"
                    + " not '" + each + "'");
        }
        return List.copyOf(patterns);
    }

    List<String> parameters() {
        return parameters;
    }

    /// The path without secrets, after the host if that is a subdomain of the site, and with the parameters that count.
    String name(String site, PageAddress page) {
        boolean isSubdomain = page.host().endsWith("." + site);
        var query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (Map.Entry<String, String> each : new TreeMap<>(PageAddress.fields(page.query())).entrySet()) {
            boolean counts = parameters.contains(each.getKey())
                    || NUMBERED.contains(each.getKey()) && each.getValue().matches("\\d{1,9}");
            if (counts) query.add(each.getKey() + "=" + PageName.of(each.getValue(), true));
        }
        String whole = (page.host().isEmpty() ? site : page.host()) + page.path();
        boolean hasIds = pagesWithIds.stream().anyMatch(each -> PagePattern.matches(each, whole));
        return (isSubdomain ? page.host() : "") + PageName.of(page.path(), hasIds) + query;
    }

    boolean excludes(Anonymizer.PageRequest request) {
        if (excludedAddresses.contains(Networks.literal(request.address()))) return true;
        PageAddress page = request.page();
        String host = page.host().isEmpty() ? request.site() : page.host();
        return excludedPages.stream().anyMatch(each -> PagePattern.matches(each, host + page.path())
                || PagePattern.matches(each, name(request.site(), page)));
    }
}
