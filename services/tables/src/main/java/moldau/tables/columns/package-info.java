/// Decides which column each field of a schema has. Nothing here does I/O. Read `ColumnGrowth` first.
package moldau.tables.columns;
