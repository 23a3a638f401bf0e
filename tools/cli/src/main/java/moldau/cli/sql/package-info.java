/// `moldau sql`: its options, and where its result goes. The engine is in `moldau.sql`.
package moldau.cli.sql;
