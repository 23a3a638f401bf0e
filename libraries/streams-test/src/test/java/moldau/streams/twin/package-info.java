/// Programs that run twice: on Apache Kafka Streams as they are written, and on Moldau with the same
/// text and other imports. Whatever differs is a fault of ours. Begin with [Twin].
package moldau.streams.twin;
