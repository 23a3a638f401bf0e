package moldau.streams.errors.internals;

import moldau.streams.processor.ProcessorContext;

/// An error context that also has the processor context, which the oldest form of the handlers takes.
public interface WithProcessorContext {
    ProcessorContext processorContext();
}
