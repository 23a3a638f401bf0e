/// What all of Kafka's scripts share: reading options, connecting, and printing tables and errors.
package moldau.cli.kafka.tool;
