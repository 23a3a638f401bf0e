/// Interactive queries over HTTP, as JSON and as change streams. [QueryServer] listens, [StoreResponses] builds the
/// responses, and [PeerInstances] forwards queries to other instances. Applications must add Jetty and Jackson.
package moldau.streams.engine.http;
