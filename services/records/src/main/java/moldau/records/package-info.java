/// What the bytes of a record mean: its formats, the types of its values, its key, and conditions on it.
package moldau.records;
