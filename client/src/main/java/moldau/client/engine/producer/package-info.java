/// From a record that is handed in to its acknowledgement: batches, retries, sequences, transactions.
/// Read [moldau.client.engine.producer.BatchSender].
package moldau.client.engine.producer;
