/// The converter by which Kafka Connect reads and writes the registry's formats. It runs only in a Connect worker,
/// which provides Apache's classes.
package moldau.registry.connect;
