/// From a record that is handed in to its acknowledgement: batches, retries, sequences, transactions.
/// Read [moldau.client.engine.producer.ProducerEngine], the side of the program's threads; then `BatchSender`, the
/// loop's; then `TransactionMachine`, which alone decides whether a transaction can commit.
package moldau.client.engine.producer;
