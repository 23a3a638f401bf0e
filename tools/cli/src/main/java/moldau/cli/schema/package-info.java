/// `moldau schema`: subjects and versions of the schema registry.
package moldau.cli.schema;
