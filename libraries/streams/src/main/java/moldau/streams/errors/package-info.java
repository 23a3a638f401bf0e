/// The exceptions of Streams, and the handlers for records that cannot be deserialized, processed or sent.
package moldau.streams.errors;
