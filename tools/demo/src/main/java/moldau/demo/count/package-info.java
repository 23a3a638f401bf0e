/// The Streams program. [SiteAnalytics] is its topology: read that first.
package moldau.demo.count;
