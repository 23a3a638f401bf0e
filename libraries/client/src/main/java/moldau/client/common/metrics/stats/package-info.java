/// What a sensor makes of the values that it is told: sums, rates, extremes, percentiles.
package moldau.client.common.metrics.stats;
