package moldau.sql;

/// What a query's result is needed as. DuckDB writes it in that form while the query runs.
public enum ResultForm {
    /// For a table or CSV.
    TEXTS,
    JSON,
    PARQUET
}
