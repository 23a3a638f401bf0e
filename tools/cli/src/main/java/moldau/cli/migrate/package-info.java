/// Programs written for Apache Kafka's libraries, made programs for ours.
package moldau.cli.migrate;
