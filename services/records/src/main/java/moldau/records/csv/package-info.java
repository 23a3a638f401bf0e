/// CSV in both directions: [CsvFile] reads rows as records, and [CsvColumns] writes records as rows.
package moldau.records.csv;
