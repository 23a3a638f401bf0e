/// Computes the figures of the dashboard from the page views of each visitor. It does no I/O.
package moldau.analytics.report;
