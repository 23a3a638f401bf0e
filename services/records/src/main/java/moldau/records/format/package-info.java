/// Avro, JSON Schema and Protobuf. Only this package knows their libraries, which load with a first schema.
package moldau.records.format;
