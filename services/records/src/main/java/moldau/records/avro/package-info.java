/// Avro. [AvroSchema] is the entry.
package moldau.records.avro;
