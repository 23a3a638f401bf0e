/// Classes that programs and frameworks use, although Kafka declares them internal.
package moldau.streams.processor.internals;
