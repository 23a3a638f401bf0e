/// Definitions, names and validation of the settings of clients and Streams.
package moldau.client.common.config;
