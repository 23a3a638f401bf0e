/// Reads CSV files as people and spreadsheets save them, for `moldau produce --csv`. Start at [CsvFile].
package moldau.cli.csv;
