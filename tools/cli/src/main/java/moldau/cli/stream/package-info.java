/// `moldau stream`: applications that transform streams, ours and those of Kafka Streams.
package moldau.cli.stream;
