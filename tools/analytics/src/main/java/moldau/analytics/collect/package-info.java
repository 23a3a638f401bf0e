/// Receives what browsers send, and turns it into page views that hold no address. [Beacons] has the routes.
package moldau.analytics.collect;
