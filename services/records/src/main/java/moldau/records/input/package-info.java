/// What all imported files share, and the reader of JSON files. A file yields [InputRecord]s, whose timestamps
/// [InputTimes] reads. The reader of CSV is in `moldau.records.csv`.
package moldau.records.input;
