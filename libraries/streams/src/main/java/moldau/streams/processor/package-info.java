/// The parts of a topology: stores, punctuation, timestamps and partitioners. Start with `api.Processor`.
package moldau.streams.processor;
