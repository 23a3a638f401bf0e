/// A thin layer over the HTTP server. [Routes] maps paths to handlers, [Call] is one request with its response,
/// [Events] is a stream of server-sent events, and [OriginCheck] checks a request's host and origin.
package moldau.http;
