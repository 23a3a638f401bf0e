package moldau.analytics.report;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import moldau.analytics.count.PageView;

/// Gives a well-known site one name for all its hosts, and sorts the origins of visits into channels. Both happen when
/// a report is made, so they also apply to stored page views. Not thread-safe.
final class TrafficSources {
    private static final String SEARCH = "Search";
    private static final String SOCIAL = "Social";
    private static final String EMAIL = "Email";
    private static final String ASSISTANTS = "AI assistants";
    private static final String REFERRAL = "Referral";
    /// The end of a host name that has a domain in each country, such as `.de` or `.co.uk`.
    private static final String ANY_COUNTRY = "(\\.com?)?(\\.[a-z]{2})?";
    /// Matches optional subdomains for mobile sites, languages and link redirects.
    private static final String FRONT = "((l|lm|m|mobile|web|touch|mbasic|old|new|out|[a-z]{2}(-[a-z]{2})?)\\.)?";

    private record Source(String name, String channel) {}

    /// @param hosts matches the site's hosts and Android apps, and its name as people write it in `utm_source`
    private record KnownSite(Source source, Pattern hosts) {
        KnownSite(String name, String channel, String hosts) {
            this(new Source(name, channel), Pattern.compile(hosts));
        }
    }

    /// The well-known sites. Other hosts of a search engine's company, such as `docs.google.com`, do not count as
    /// search.
    private static final List<KnownSite> KNOWN = List.of(
            new KnownSite("google.com", SEARCH, "(images\\.)?google" + ANY_COUNTRY
                    + "|com\\.google\\.android\\.googlequicksearchbox"),
            new KnownSite("bing.com", SEARCH, FRONT + "bing(\\.com)?"),
            new KnownSite("duckduckgo.com", SEARCH, "(html\\.|lite\\.|start\\.)?duckduckgo(\\.com)?"),
            new KnownSite("yahoo.com", SEARCH, "(([a-z]{1,2}\\.)?search\\.)?yahoo" + ANY_COUNTRY),
            new KnownSite("yandex.com", SEARCH, "yandex" + ANY_COUNTRY + "|ya\\.ru"),
            new KnownSite("baidu.com", SEARCH, FRONT + "baidu(\\.com)?"),
            new KnownSite("naver.com", SEARCH, FRONT + "(search\\.)?naver(\\.com)?"),
            new KnownSite("seznam.cz", SEARCH, "(search\\.)?seznam(\\.cz)?"),
            new KnownSite("ecosia.org", SEARCH, "ecosia(\\.org)?"),
            new KnownSite("kagi.com", SEARCH, "kagi(\\.com)?"),
            new KnownSite("qwant.com", SEARCH, "(lite\\.)?qwant(\\.com)?"),
            new KnownSite("startpage.com", SEARCH, FRONT + "startpage(\\.com)?"),
            new KnownSite("search.brave.com", SEARCH, "search\\.brave\\.com"),
            new KnownSite("facebook.com", SOCIAL,
                    FRONT + "facebook(\\.com)?|fb(\\.com|\\.me)?|com\\.facebook\\.katana"),
            new KnownSite("instagram.com", SOCIAL, FRONT + "instagram(\\.com)?|ig|com\\.instagram\\.android"),
            new KnownSite("x.com", SOCIAL, FRONT + "(twitter(\\.com)?|x\\.com)|t\\.co|com\\.twitter\\.android"),
            new KnownSite("linkedin.com", SOCIAL, FRONT + "linkedin(\\.com)?|lnkd\\.in|com\\.linkedin\\.android"),
            new KnownSite("reddit.com", SOCIAL, FRONT + "reddit(\\.com)?|com\\.reddit\\.frontpage"),
            new KnownSite("youtube.com", SOCIAL, FRONT + "youtube(\\.com)?|youtu\\.be"),
            new KnownSite("tiktok.com", SOCIAL, FRONT + "tiktok(\\.com)?"),
            new KnownSite("pinterest.com", SOCIAL, FRONT + "pinterest" + ANY_COUNTRY + "|com\\.pinterest"),
            new KnownSite("bsky.app", SOCIAL, "(go\\.)?bsky(\\.app)?|bluesky"),
            new KnownSite("threads.com", SOCIAL, FRONT + "threads(\\.com|\\.net)?"),
            new KnownSite("news.ycombinator.com", SOCIAL, "(news\\.)?ycombinator(\\.com)?|hackernews"),
            new KnownSite("mail.google.com", EMAIL, "mail\\.google\\.com|gmail(\\.com)?|com\\.google\\.android\\.gm"),
            new KnownSite("chatgpt.com", ASSISTANTS, "chatgpt(\\.com)?|chat\\.openai\\.com"),
            new KnownSite("perplexity.ai", ASSISTANTS, "perplexity(\\.ai)?"),
            new KnownSite("claude.ai", ASSISTANTS, "claude(\\.ai)?"),
            new KnownSite("gemini.google.com", ASSISTANTS, "gemini(\\.google\\.com)?"),
            new KnownSite("copilot.microsoft.com", ASSISTANTS, "copilot((\\.microsoft)?\\.com)?"));
    private static final Pattern PAID_MEDIUM = Pattern.compile("cp[cmv]|ppc|paid.*|display|banner|ads?");
    private static final Pattern MAIL = Pattern.compile("e-?mail|newsletter|(web)?mail\\..*|outlook\\..*");
    private static final Pattern MASTODON = Pattern.compile("mastodon(\\..*)?");

    /// Results are cached, because a report classifies the same origins millions of times.
    private final Map<String, Source> sources = new HashMap<>();
    private final Map<PageView.Origin, String> channels = new HashMap<>();

    String name(String source) {
        return source(source).name;
    }

    String channel(PageView.Origin origin) {
        return channels.computeIfAbsent(origin, this::classify);
    }

    private Source source(String source) {
        return sources.computeIfAbsent(source, TrafficSources::find);
    }

    private static Source find(String source) {
        String host = source.toLowerCase(Locale.ROOT).replaceFirst("^www\\.", "");
        for (KnownSite each : KNOWN) if (each.hosts.matcher(host).matches()) return each.source;
        String channel = MAIL.matcher(host).matches() ? EMAIL : MASTODON.matcher(host).matches() ? SOCIAL : REFERRAL;
        return new Source(source, channel);
    }

    private String classify(PageView.Origin origin) {
        String medium = origin.medium().toLowerCase(Locale.ROOT);
        if (PAID_MEDIUM.matcher(medium).matches()) return "Paid";
        if (MAIL.matcher(medium).matches()) return EMAIL;
        String channel = source(origin.source()).channel;
        if (!channel.equals(REFERRAL)) return channel;
        if (medium.equals("social")) return SOCIAL;
        return origin.equals(PageView.Origin.DIRECT) ? "Direct" : REFERRAL;
    }
}
