/// What a command reads and writes: its streams, tables and JSON, failures and exit codes.
package moldau.cli.terminal;
