package moldau.analytics.service;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Map;
import moldau.analytics.collect.Anonymizer;
import moldau.analytics.collect.CountryFile;
import moldau.analytics.collect.DailySalts;
import moldau.analytics.collect.PageRules;
import moldau.analytics.collect.TrackedSites;
import moldau.analytics.collect.TrustedProxies;
import moldau.analytics.count.SiteAnalytics;
import moldau.analytics.logs.LogImport;

/// What the service and an import have in common.
///
/// @param connection the client settings for the cluster
/// @param directory holds the salts
/// @param retention how long page views are kept
public record AnalyticsSettings(Map<String, String> connection, AnalyticsTopics topics, Path directory,
        TrackedSites sites, ZoneId zone, Duration retention, TrustedProxies proxies, CountryFile countries,
        PageRules rules) {
    SiteAnalytics program() {
        return new SiteAnalytics(topics.events(), topics.deadLetters(), sites.names().getFirst(), sites::meantBy, zone,
                _ -> retention);
    }

    public Anonymizer anonymizer() throws IOException {
        return new Anonymizer(new DailySalts(directory.resolve("salts")), countries, zone, rules);
    }

    public LogImport.Target logTarget(Anonymizer anonymizer) {
        return new LogImport.Target(connection, topics.events(), topics.logPositions(), sites, proxies, anonymizer);
    }
}
