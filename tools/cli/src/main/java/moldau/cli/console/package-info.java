/// `moldau console`: the web console for any Kafka cluster.
package moldau.cli.console;
