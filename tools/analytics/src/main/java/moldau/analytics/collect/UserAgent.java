package moldau.analytics.collect;

import java.util.List;
import java.util.Locale;

/// What the header `User-Agent` says about a visitor. A text that is not recognized is empty.
public record UserAgent(String device, String browser, String system, boolean isBot) {
    /// For a log format that does not record the header.
    static final UserAgent UNKNOWN = new UserAgent("", "", "", false);

    /// Crawlers that pose as browsers still name themselves, or give an address at which their owner can be reached.
    private static final List<String> BOT_WORDS = List.of("bot", "crawl", "spider", "slurp", "headless", "phantomjs",
            "lighthouse", "pingdom", "uptime", "monitor", "preview", "scanner", "scraper", "fetcher", "zgrab",
            "inspect", "googleother", "google-", "mediapartners", "http://", "https://", "@");
    /// Pairs of a word and a name. The first match counts, because most browsers also name Chrome and Safari.
    private static final List<String> BROWSERS = List.of("edg/", "Edge", "edga/", "Edge", "edgios/", "Edge",
            "edge/", "Edge", "opr/", "Opera", "opera", "Opera", "samsungbrowser/", "Samsung Internet",
            "yabrowser/", "Yandex Browser", "vivaldi/", "Vivaldi", "duckduckgo/", "DuckDuckGo", "firefox/", "Firefox",
            "fxios/", "Firefox", "crios/", "Chrome", "chrome/", "Chrome", "safari/", "Safari",
            "trident/", "Internet Explorer");
    private static final List<String> SYSTEMS = List.of("windows", "Windows", "android", "Android", "iphone", "iOS",
            "ipad", "iOS", "cros ", "ChromeOS", "mac os x", "macOS", "linux", "Linux");

    public static UserAgent parse(String header) {
        // Cubot is a phone brand, which must not match the word "bot".
        String text = header.toLowerCase(Locale.ROOT).replace("cubot", "");
        boolean isBrowser = text.startsWith("mozilla/") || text.startsWith("opera/");
        if (!isBrowser || BOT_WORDS.stream().anyMatch(text::contains)) return new UserAgent("", "", "", true);
        String system = first(SYSTEMS, text);
        return new UserAgent(device(text, system), first(BROWSERS, text), system, false);
    }

    private static String device(String text, String system) {
        if (text.contains("ipad")) return "Tablet";
        if (text.contains("mobi") || text.contains("iphone")) return "Phone";
        if (system.equals("Android")) return "Tablet";
        return system.isEmpty() ? "" : "Computer";
    }

    private static String first(List<String> pairs, String text) {
        for (int i = 0; i < pairs.size(); i += 2) if (text.contains(pairs.get(i))) return pairs.get(i + 1);
        return "";
    }
}
