package moldau.records.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;

/// A `.proto` file whose names are resolved.
///
/// @param linked reads and writes messages
/// @param described has the types and options that `protoc` fills in, which clients need to build a reader
/// @param isWhole false if services and extensions were left out, because they name something that is missing
record ProtoFile(FileDescriptor linked, FileDescriptorProto described, boolean isWhole) {}
