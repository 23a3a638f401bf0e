/// Turns records into rows whose cells are checked. Read `RecordRows` first.
package moldau.tables.rows;
