/// Protobuf. [ProtobufSchema] is the entry.
package moldau.records.protobuf;
