/// Web analytics on Streams. The package `count` has the program, and is the place to start reading.
///
/// This package has only what `moldau demo analytics` adds to it: [Visitors] are generated, and [DemoRoutes] lets the
/// dashboard kill nodes. [AnalyticsDemo] puts them together.
package moldau.analytics.demo;
