/// One consumer that works on many records at once, in order for each key: [ParallelConsumer].
///
/// It stands on top of the client and uses only what has Kafka's names. `WorkSchedule` decides, without I/O, what may
/// start and what may be committed; `HandlerThreads` runs what may start; `GroupPoller` speaks to the consumer.
package moldau.client.parallel;
