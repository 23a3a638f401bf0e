/// Schemas as a registry names them, and the [SchemaLookup] through which readers and writers of records get them.
package moldau.records.subject;
