/// SQL over topics, by DuckDB. Start with [moldau.sql.TopicQuery].
package moldau.sql;
