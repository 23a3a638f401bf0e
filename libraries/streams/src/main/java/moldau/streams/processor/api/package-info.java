/// Processors, typed: what they get, what they give on, and what they may ask.
package moldau.streams.processor.api;
