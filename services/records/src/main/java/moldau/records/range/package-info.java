/// What it takes to read a range of a topic whole.
package moldau.records.range;
