/// All of Streams that is not one of Kafka's names. Programs import nothing from here.
///
/// ```
///   building      dsl ---> topology          calls of a program become nodes, stores and topics
///
///   running       group                      which thread has which task
///                   |
///                 run    poll --> process --------------------> commit     (TaskWork)
///                          |         |                            |
///                 task   PartitionInput -> ProcessorStep -> SinkStep      (StreamTask)
///                                    |                     |      |
///                 store            cache --> changelog ----+      |
///                                    `--> memory or disk   |      |
///                 run                               RecordSender  TaskCommitter: caches emptied, records
///                                                                 acknowledged, offsets committed, stores synced
///   showing       http                       stores as JSON
///                 metrics                    what all of them count
///   talking       clients                    the producers and consumers of an instance
/// ```
package moldau.streams.engine;
