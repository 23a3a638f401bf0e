/// Stores over HTTP, as JSON and as streams of changes. [QueryServer] listens, [StorePages] answers,
/// [PeerInstances] asks other instances. Needs Jetty and Jackson, which programs add themselves.
package moldau.streams.engine.http;
