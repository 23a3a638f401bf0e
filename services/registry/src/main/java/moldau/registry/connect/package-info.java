/// What Moldau adds to a Connect worker: the converter for the registry's formats, the login of the REST API,
/// `IsTruncation` and `KeptNulls`. It runs only in a worker, which provides Apache's classes.
package moldau.registry.connect;
