/// Reads stored batches without a consumer, or those of many partitions in few round trips.
package moldau.client.engine.stored;
