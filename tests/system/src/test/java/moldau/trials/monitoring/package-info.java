/// The list of metrics, the board and the alert rules of `docs/monitoring`: made from the code, tried with Prometheus.
package moldau.trials.monitoring;
