/// JSON Schema. [JsonSchema] is the entry.
package moldau.records.jsonschema;
