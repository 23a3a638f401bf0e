/// What a topology is made of: nodes' suppliers, stores, time, partitions, and where records come
/// from. Read `api.Processor` first.
package moldau.streams.processor;
