package moldau.analytics.collect;

import java.net.InetAddress;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import moldau.analytics.count.PageView;

/// Turns a request for a page into a page view. The address, the header `User-Agent`, the path of the referrer and all
/// of the query but campaign tags and page parameters end here: none of them is part of the result.
public record Anonymizer(DailySalts salts, CountryFile countries, ZoneId zone, PageRules rules) {
    /// What a browser or an access log says about a page.
    ///
    /// @param userAgent null if a log does not record it
    /// @param country as a proxy reported it; empty if none did
    /// @param step the name of a custom event, or empty
    public record PageRequest(String site, long atMs, PageAddress page, String referrer, String address,
            String userAgent, String country, String step, long cents) {}

    /// A page view with the id of its visitor.
    public record Identified(String visitor, PageView view) {}

    public Anonymizer(DailySalts salts, CountryFile countries, ZoneId zone) {
        this(salts, countries, zone, PageRules.DEFAULT);
    }

    /// Whether the site's owner does not want the request to count.
    public boolean excludes(PageRequest request) {
        return rules.excludes(request);
    }

    public Identified anonymize(PageRequest request) {
        UserAgent agent = request.userAgent == null ? UserAgent.UNKNOWN : UserAgent.parse(request.userAgent);
        String country = CountryFile.code(request.country);
        if (country.isEmpty()) country = countries.of(Networks.literal(request.address));
        var profile = new PageView.Profile(country, agent.device(), agent.browser(), agent.system());
        var view = new PageView(request.site, request.atMs, rules.name(request.site, request.page), request.step,
                request.cents, VisitOrigins.of(request), profile, agent.isBot());
        return new Identified(visitor(request.site, request.atMs, request.address, request.userAgent), view);
    }

    public String visitor(String site, long atMs, String address, String userAgent) {
        // Some proxies append the client's port, which changes with each connection.
        InetAddress parsed = Networks.literal(address);
        return salts.visitor(LocalDate.ofInstant(Instant.ofEpochMilli(atMs), zone), site,
                parsed == null ? address : parsed.getHostAddress(), userAgent == null ? "" : userAgent);
    }
}
