/// What programs and frameworks use although Kafka calls it internal.
package moldau.streams.processor.internals;
