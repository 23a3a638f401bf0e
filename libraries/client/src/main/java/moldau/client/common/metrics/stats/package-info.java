/// The statistics of sensors: sums, rates, extremes and percentiles.
package moldau.client.common.metrics.stats;
