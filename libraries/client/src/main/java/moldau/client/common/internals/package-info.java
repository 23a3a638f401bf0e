/// Classes that Kafka declares internal, but that many programs use.
package moldau.client.common.internals;
