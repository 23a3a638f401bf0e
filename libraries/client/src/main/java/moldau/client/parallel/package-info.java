/// [ParallelConsumer] processes many records at once, and keeps the records of each key in order.
///
/// It uses only Kafka's client API. `WorkSchedule` decides, without I/O, which records may start and which offsets may
/// be committed. `HandlerThreads` runs the handlers, and `GroupPoller` calls the consumer.
package moldau.client.parallel;
