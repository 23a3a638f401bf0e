/// `moldau migrate`, which rewrites programs for Apache Kafka's libraries to use Moldau's.
package moldau.cli.migrate;
