package moldau.schema.backport;

import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The static methods that take the place of newer methods of classes that Java 17 has.
final class StandInMethods {
    private static final List<String> METHOD_HOLDERS =
            List.of("CollectionMethods", "FutureMethods", "MathMethods", "NetworkMethods", "ThreadMethods");

    private final Java17Classes classes;
    /// By name and descriptor.
    private final Map<String, DirectMethodHandleDesc> methods = new HashMap<>();

    StandInMethods(StandInTypes types, Java17Classes classes) {
        this.classes = classes;
        for (String holder : METHOD_HOLDERS) {
            ClassModel type = classes.find(types.named(holder)).orElseThrow(
                    () -> new IllegalArgumentException(types.named(holder) + " is not on the class path"));
            for (MethodModel method : type.methods()) {
                if (!method.flags().has(AccessFlag.PUBLIC)) continue;
                String name = method.methodName().stringValue();
                methods.put(name + method.methodType(), MethodHandleDesc.ofMethod(
                        DirectMethodHandleDesc.Kind.STATIC, type.thisClass().asSymbol(), name,
                        method.methodTypeSymbol()));
            }
        }
    }

    /// The static method to call instead. It is empty if Java 17 has the method, or if we have no stand-in.
    Optional<DirectMethodHandleDesc> forMethod(String owner, String name, String descriptor, boolean isStatic) {
        if (owner.startsWith("[") || classes.hasMember(owner, name, descriptor)) return Optional.empty();
        if (isStatic) return Optional.ofNullable(methods.get(name + descriptor));
        MethodTypeDesc type = MethodTypeDesc.ofDescriptor(descriptor);
        return classes.withSupertypes(owner).stream()
                .map(receiver -> type.insertParameterTypes(0, ClassDesc.ofInternalName(receiver)))
                .map(each -> methods.get(name + each.descriptorString())).filter(Objects::nonNull).findFirst();
    }
}
