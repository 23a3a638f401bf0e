/// Classes for records that Kafka declares internal, but that programs use.
package moldau.client.common.record.internal;
