/// Keys and values as people read and write them. [RecordDecoder] and [RecordEncoder] are the entries.
package moldau.records.value;
