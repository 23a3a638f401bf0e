package moldau.streams.processor.internals;

/// A source node in the form in which a tracing agent reads it. See [StreamTask].
public record ProcessorNode(String name) {}
