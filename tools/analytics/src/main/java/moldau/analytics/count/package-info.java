/// The Streams program. [SiteAnalytics] is its topology: read that first.
package moldau.analytics.count;
