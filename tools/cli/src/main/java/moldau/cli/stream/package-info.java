/// `moldau stream`: inspects and resets Streams applications, whether they use Moldau's library or Kafka Streams.
package moldau.cli.stream;
