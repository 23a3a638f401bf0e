/// The table of the settings of Streams, from which `StreamsConfig` is made.
package moldau.streams.engine.config;
