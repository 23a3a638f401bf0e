/// A web shop whose visitors are counted live.
///
/// [SiteAnalytics] is the program, and the tutorial: read it first. [Visitors] are made up, [Beacons]
/// takes what real pages send, [Dashboard] tells the page what the program's stores hold.
/// [AnalyticsDemo] puts them together.
package moldau.demo;
