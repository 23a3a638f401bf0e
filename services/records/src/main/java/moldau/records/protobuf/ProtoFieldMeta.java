package moldau.records.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.util.HashMap;
import java.util.List;
import moldau.records.format.ConnectMetadata;
import moldau.records.json.PlainJson;

/// Reads the option `confluent.field_meta`, in which Confluent's converter notes a decimal's scale and an integer's
/// width. The options of imported files are not kept.
final class ProtoFieldMeta {
    private static final int OPTION = 1088;
    private static final int PARAMS = 2;
    private static final int KEY = 1;
    private static final int VALUE = 2;

    private ProtoFieldMeta() {}

    static ConnectMetadata of(FieldDescriptor field, ProtoFile file) {
        if (field.getFile() != file.linked()) return ConnectMetadata.NONE;
        ByteString options =
                described(field.getContainingType(), file).getField(field.getIndex()).getOptions().toByteString();
        if (options.isEmpty()) return ConnectMetadata.NONE;
        var params = new HashMap<String, String>();
        try {
            for (ByteString each : parts(ByteString.copyFrom(parts(options, OPTION)), PARAMS)) {
                params.put(ByteString.copyFrom(parts(each, KEY)).toStringUtf8(),
                        ByteString.copyFrom(parts(each, VALUE)).toStringUtf8());
            }
        } catch (InvalidProtocolBufferException _) {
            // Somebody else's option has the same number.
            return ConnectMetadata.NONE;
        }
        return ConnectMetadata.of(PlainJson.object(ConnectMetadata.TYPE, params.get(ConnectMetadata.TYPE),
                ConnectMetadata.PARAMETERS, PlainJson.object(ConnectMetadata.SCALE, params.get("scale"),
                        ConnectMetadata.PRECISION, params.get("precision"))));
    }

    private static DescriptorProto described(Descriptor message, ProtoFile file) {
        return message.getContainingType() == null ? file.described().getMessageType(message.getIndex())
                : described(message.getContainingType(), file).getNestedType(message.getIndex());
    }

    private static List<ByteString> parts(ByteString message, int number) throws InvalidProtocolBufferException {
        return UnknownFieldSet.parseFrom(message).getField(number).getLengthDelimitedList();
    }
}
