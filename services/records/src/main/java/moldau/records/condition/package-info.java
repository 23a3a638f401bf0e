/// The conditions of `--where`, of the console's search and of the REST proxy. [Where] is the entry.
package moldau.records.condition;
