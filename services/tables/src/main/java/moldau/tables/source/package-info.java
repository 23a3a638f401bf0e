/// Follows the table of a database whose changes Debezium sends. Nothing here does I/O. Read `SourceTable` first.
package moldau.tables.source;
