/// What a client or a plug-in measures: a registry ([Metrics]) of named values, the sensors that feed them and the
/// reporters that show them.
package moldau.client.common.metrics;
