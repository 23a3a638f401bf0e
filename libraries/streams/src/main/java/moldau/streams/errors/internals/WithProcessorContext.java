package moldau.streams.errors.internals;

import moldau.streams.processor.ProcessorContext;

/// The context of an error that also has what the oldest form of handlers is given.
public interface WithProcessorContext {
    ProcessorContext processorContext();
}
