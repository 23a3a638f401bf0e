/// A small face over the HTTP server: [Routes] says who answers what, [Call] is one request and its
/// answer, [Events] a stream of news to one page, [Gate] who may come in.
package moldau.http;
