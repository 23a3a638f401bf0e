/// The metrics of clients and plug-ins: a registry ([Metrics]) of named values, the sensors that record them and the
/// reporters that publish them.
package moldau.client.common.metrics;
