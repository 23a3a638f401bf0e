/// What Moldau adds to a Connect worker: the converter for the registry's formats, and the login of the REST API. It
/// runs only in a worker, which provides Apache's classes.
package moldau.registry.connect;
