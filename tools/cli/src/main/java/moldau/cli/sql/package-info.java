/// `moldau sql`. DuckDB runs the query in the command's process, and [TopicTable] gives it the records of a topic.
/// Start at [TopicQuery].
package moldau.cli.sql;
