/// The Processor API: typed processors, their records and their contexts.
package moldau.streams.processor.api;
