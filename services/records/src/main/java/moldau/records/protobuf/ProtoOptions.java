package moldau.records.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.squareup.wire.schema.internal.parser.OptionElement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Converts options between the text of a `.proto` file and its descriptor. A custom option is an extension that the
/// file or one of its imports declares. An option that nothing declares is kept as an uninterpreted option.
final class ProtoOptions {
    private static final String UNINTERPRETED = "uninterpreted_option";

    private final ExtensionRegistry extensions = ExtensionRegistry.newInstance();

    ProtoOptions(FileDescriptor file) {
        learn(file, new HashSet<>());
    }

    private void learn(FileDescriptor file, Set<FileDescriptor> seen) {
        if (!seen.add(file)) return;
        for (FileDescriptor each : file.getDependencies()) learn(each, seen);
        learn(file.getExtensions(), file.getMessageTypes());
    }

    private void learn(List<FieldDescriptor> declared, List<Descriptor> messages) {
        for (FieldDescriptor each : declared) {
            if (each.getJavaType() != FieldDescriptor.JavaType.MESSAGE) extensions.add(each);
            else extensions.add(each, DynamicMessage.getDefaultInstance(each.getMessageType()));
        }
        for (Descriptor each : messages) learn(each.getExtensions(), each.getNestedTypes());
    }

    /// Sets a simple option that Protobuf itself defines. Linking needs these, for example `map_entry`.
    ///
    /// @return false if it is another kind of option
    static boolean setStandard(OptionElement parsed, Message.Builder into) {
        if (parsed.isParenthesized() || !(parsed.getValue() instanceof String value)) return false;
        FieldDescriptor option = into.getDescriptorForType().findFieldByName(parsed.getName());
        if (option == null || option.isRepeated()) return false;
        try {
            if (option.getJavaType() == FieldDescriptor.JavaType.STRING) into.setField(option, value);
            else TextFormat.merge(parsed.getName() + ": " + value, into);
            return true;
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException("the option " + parsed.getName() + " cannot be " + value, e);
        }
    }

    /// @param scope the full name of the package or message in which the option stands
    void set(OptionElement parsed, String scope, Message.Builder into) {
        String value = value(parsed);
        String name = parsed.isParenthesized() ? "[" + resolved(parsed.getName(), scope) + "]" : parsed.getName();
        DynamicMessage.Builder one = DynamicMessage.newBuilder(into.getDescriptorForType());
        try {
            TextFormat.merge(name + ": " + value, extensions, one);
            into.mergeFrom(one.buildPartial().toByteString());
        } catch (TextFormat.ParseException | InvalidProtocolBufferException e) {
            UninterpretedOption.Builder kept = UninterpretedOption.newBuilder().setAggregateValue(value);
            kept.addNameBuilder().setNamePart(parsed.getName()).setIsExtension(parsed.isParenthesized());
            into.addRepeatedField(into.getDescriptorForType().findFieldByName(UNINTERPRETED), kept.build());
        }
    }

    /// The innermost scope that declares the name wins.
    private String resolved(String name, String scope) {
        if (name.startsWith(".")) return name.substring(1);
        for (String at = scope; !at.isEmpty(); at = at.substring(0, Math.max(0, at.lastIndexOf('.')))) {
            if (extensions.findImmutableExtensionByName(at + "." + name) != null) return at + "." + name;
        }
        return name;
    }

    private static String value(OptionElement option) {
        boolean isWord = option.getKind() != OptionElement.Kind.STRING && option.getValue() instanceof String;
        return isWord ? (String) option.getValue() : parsedValue(option.getValue());
    }

    private static String parsedValue(Object value) {
        return switch (value) {
            case OptionElement it -> "{ " + (it.isParenthesized() ? "[" + it.getName() + "]" : it.getName()) + ": "
                    + value(it) + " }";
            case OptionElement.OptionPrimitive it when it.getKind() != OptionElement.Kind.STRING ->
                    it.getValue().toString();
            case OptionElement.OptionPrimitive it -> parsedValue(it.getValue());
            case Map<?, ?> map -> map.entrySet().stream().map(it -> it.getKey() + ": " + parsedValue(it.getValue()))
                    .collect(Collectors.joining(", ", "{ ", " }"));
            case List<?> list -> list.stream().map(ProtoOptions::parsedValue)
                    .collect(Collectors.joining(", ", "[", "]"));
            default -> quoted(value.toString());
        };
    }

    /// Each option as `name = value`, in an order that does not depend on how the file was written.
    List<String> printed(Message options) {
        var all = new ArrayList<String>();
        if (options.getSerializedSize() == 0) return all;
        try {
            DynamicMessage.newBuilder(options.getDescriptorForType()).mergeFrom(options.toByteString(), extensions)
                    .buildPartial().getAllFields().forEach((option, values) -> {
                        if (option.getName().equals(UNINTERPRETED)) return;
                        String name = option.isExtension() ? "(" + option.getFullName() + ")" : option.getName();
                        for (Object each : values instanceof List<?> list ? list : List.of(values)) {
                            all.add(name + " = " + printed(option, each));
                        }
                    });
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("an option does not match its declaration: " + e.getMessage(), e);
        }
        List<?> unknown = (List<?>) options.getField(options.getDescriptorForType().findFieldByName(UNINTERPRETED));
        unknown.stream().map(UninterpretedOption.class::cast).filter(UninterpretedOption::hasAggregateValue)
                .map(each -> (each.getName(0).getIsExtension() ? "(%s) = %s" : "%s = %s")
                        .formatted(each.getName(0).getNamePart(), each.getAggregateValue()))
                .sorted().forEach(all::add);
        return all;
    }

    private static String printed(FieldDescriptor field, Object value) {
        return switch (value) {
            case List<?> list -> list.stream().map(each -> printed(field, each))
                    .collect(Collectors.joining(", ", "[", "]"));
            case Message message -> message.getAllFields().entrySet().stream()
                    .map(it -> (it.getKey().isExtension() ? "[" + it.getKey().getFullName() + "]"
                            : it.getKey().getName()) + ": " + printed(it.getKey(), it.getValue()))
                    .collect(Collectors.joining(", ", "{ ", " }"));
            case String text -> quoted(text);
            case ByteString bytes -> "\"" + TextFormat.escapeBytes(bytes) + "\"";
            case Integer number when isUnsigned(field) -> Integer.toUnsignedString(number);
            case Long number when isUnsigned(field) -> Long.toUnsignedString(number);
            case Number number -> number.toString().replace("Infinity", "inf").replace("NaN", "nan");
            default -> value.toString();
        };
    }

    private static boolean isUnsigned(FieldDescriptor field) {
        return switch (field.getType()) {
            case UINT32, UINT64, FIXED32, FIXED64 -> true;
            default -> false;
        };
    }

    static String quoted(String text) {
        var quoted = new StringBuilder("\"");
        for (char each : text.toCharArray()) {
            if (each < ' ') quoted.append("\\%03o".formatted((int) each));
            else quoted.append(each == '"' || each == '\\' ? "\\" : "").append(each);
        }
        return quoted.append('"').toString();
    }

    /// Clients expect a descriptor in which no option is left to interpret.
    static Message withoutUninterpreted(Message part) {
        Message.Builder copy = part.toBuilder();
        part.getAllFields().forEach((field, value) -> {
            if (field.getName().equals(UNINTERPRETED)) {
                copy.clearField(field);
            } else if (value instanceof Message below) {
                copy.setField(field, withoutUninterpreted(below));
            } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                copy.setField(field, ((List<?>) value).stream().map(it -> withoutUninterpreted((Message) it)).toList());
            }
        });
        return copy.buildPartial();
    }
}
