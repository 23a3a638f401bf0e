/// The registry's storage in the topic `_schemas`: the record format, the state built from the records, and conditional
/// appends.
package moldau.registry.store;
