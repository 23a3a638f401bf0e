/// Fetching the assigned partitions, and committing how far they are read.
/// Read [moldau.client.engine.consumer.RecordFetcher].
package moldau.client.engine.consumer;
