package moldau.analytics.collect;

import java.util.Map;
import java.util.TreeMap;
import moldau.analytics.count.PageView;

/// Finds out from a page's query and its referrer how the visitor came.
final class VisitOrigins {
    /// The parameters that advertising networks add to a paid click, with the network. `fbclid` is not among them,
    /// because Facebook adds it to every link. `moldau.js` has the same names.
    private static final Map<String, String> CLICK_IDS = new TreeMap<>(Map.of("gclid", "google.com",
            "gbraid", "google.com", "wbraid", "google.com", "dclid", "google.com", "gad_source", "google.com",
            "msclkid", "bing.com", "ttclid", "tiktok.com", "twclid", "x.com", "li_fat_id", "linkedin.com"));

    private VisitOrigins() {}

    static PageView.Origin of(Anonymizer.PageRequest request) {
        Map<String, String> tags = PageAddress.fields(request.page().query());
        String network = CLICK_IDS.keySet().stream().filter(tags::containsKey).map(CLICK_IDS::get).findFirst()
                .orElse("");
        String medium = tags.getOrDefault("utm_medium", "");
        if (medium.isEmpty() && !network.isEmpty()) medium = "cpc";
        String source = tags.getOrDefault("utm_source", "");
        if (source.isEmpty()) source = network.isEmpty() ? referrer(request, tags) : network;
        return new PageView.Origin(source, medium, tags.getOrDefault("utm_campaign", ""));
    }

    /// Sites also mark their own links with `ref`, so it counts only if the browser names no referrer.
    private static String referrer(Anonymizer.PageRequest request, Map<String, String> tags) {
        String host = PageAddress.parse(request.referrer()).host();
        if (host.isEmpty()) return tags.getOrDefault("ref", "");
        return host.equals(request.page().host()) || TrackedSites.includes(request.site(), host) ? "" : host;
    }
}
