/// Authorization of requests. [Rights] lists the permissions of each API, and [Screened] is the result for one request.
/// `api.Guarded` wraps the handlers and calls this package if the node has an authorizer.
package moldau.broker.access;
