package moldau.analytics.collect;

import java.net.InetAddress;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import moldau.analytics.count.PageView;

/// Turns a request for a page into a page view. The address, the header `User-Agent`, the query and the path of the
/// referrer end here: none of them is part of the result.
public record Anonymizer(DailySalts salts, CountryFile countries, ZoneId zone) {
    /// What a browser or an access log says about a page.
    ///
    /// @param userAgent null if a log does not record it
    /// @param country as a proxy reported it; empty if none did
    /// @param step the name of a custom event, or empty
    public record PageRequest(String site, long atMs, PageAddress page, String referrer, String address,
            String userAgent, String country, String step, long cents) {}

    /// A page view with the id of its visitor.
    public record Identified(String visitor, PageView view) {}

    public Identified anonymize(PageRequest request) {
        UserAgent agent = request.userAgent == null ? UserAgent.UNKNOWN : UserAgent.parse(request.userAgent);
        String country = CountryFile.code(request.country);
        if (country.isEmpty()) country = countries.of(TrustedProxies.literal(request.address));
        var profile = new PageView.Profile(country, agent.device(), agent.browser(), agent.system());
        var view = new PageView(request.site, request.atMs, PageName.of(request.page.path()), request.step,
                request.cents, origin(request), profile, agent.isBot());
        return new Identified(visitor(request.site, request.atMs, request.address, request.userAgent), view);
    }

    public String visitor(String site, long atMs, String address, String userAgent) {
        // Some proxies append the client's port, which changes with each connection.
        InetAddress parsed = TrustedProxies.literal(address);
        return salts.visitor(LocalDate.ofInstant(Instant.ofEpochMilli(atMs), zone), site,
                parsed == null ? address : parsed.getHostAddress(), userAgent == null ? "" : userAgent);
    }

    private static PageView.Origin origin(PageRequest request) {
        Map<String, String> tags = PageAddress.fields(request.page.query());
        String source = tags.getOrDefault("utm_source", tags.getOrDefault("ref", ""));
        if (source.isEmpty()) {
            String host = PageAddress.parse(request.referrer).host();
            boolean isOwn = host.equals(request.page.host()) || TrackedSites.includes(request.site, host);
            source = isOwn ? "" : host;
        }
        return new PageView.Origin(source, tags.getOrDefault("utm_medium", ""), tags.getOrDefault("utm_campaign", ""));
    }
}
