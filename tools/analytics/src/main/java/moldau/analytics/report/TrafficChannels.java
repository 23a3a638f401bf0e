package moldau.analytics.report;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import moldau.analytics.count.PageView;

/// Sorts the origins of visits into a few groups, such as search and social networks. Not thread-safe.
final class TrafficChannels {
    private static final Pattern PAID = Pattern.compile("cp[cmv]|ppc|paid.*|display|banner|ads?");
    private static final Pattern EMAIL = Pattern.compile("e-?mail|newsletter|(web)?mail\\..*|outlook\\..*|.*\\.gm");
    private static final Pattern ASSISTANTS = sites("chatgpt|perplexity|claude|gemini|copilot");
    private static final Pattern SEARCH =
            sites("google|bing|duckduckgo|yahoo|ecosia|yandex|baidu|kagi|qwant|startpage|seznam|naver|search\\.brave");
    private static final Pattern SOCIAL = sites("facebook|instagram|twitter|linkedin|reddit|youtube|tiktok|pinterest"
            + "|mastodon|bsky|threads|ycombinator|t(?=\\.co$)|x(?=\\.com$)");

    /// Origins repeat, and a report asks for millions of them.
    private final Map<PageView.Origin, String> known = new HashMap<>();

    /// Matches a name alone, as in `utm_source=google`, or as a label of a host name, as in `google.co.uk`.
    private static Pattern sites(String names) {
        return Pattern.compile("(.*\\.)?(" + names + ")(\\.[a-z]{2,6}){0,2}");
    }

    String of(PageView.Origin origin) {
        return known.computeIfAbsent(origin, TrafficChannels::classify);
    }

    private static String classify(PageView.Origin origin) {
        String source = origin.source().toLowerCase(Locale.ROOT);
        String medium = origin.medium().toLowerCase(Locale.ROOT);
        if (PAID.matcher(medium).matches()) return "Paid";
        if (EMAIL.matcher(medium).matches() || EMAIL.matcher(source).matches()) return "Email";
        if (ASSISTANTS.matcher(source).matches()) return "AI assistants";
        if (SEARCH.matcher(source).matches()) return "Search";
        if (medium.equals("social") || SOCIAL.matcher(source).matches()) return "Social";
        return origin.equals(PageView.Origin.DIRECT) ? "Direct" : "Referral";
    }
}
