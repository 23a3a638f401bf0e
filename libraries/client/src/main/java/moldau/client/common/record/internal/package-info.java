/// What Kafka does not promise of records, and programs use all the same.
package moldau.client.common.record.internal;
