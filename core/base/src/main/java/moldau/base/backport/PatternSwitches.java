package moldau.base.backport;

import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/// Stands in for `SwitchBootstraps`, which finds the case of a switch with patterns. Java 17 has only a preview of it,
/// with other signatures and fewer kinds of labels.
public final class PatternSwitches {
    private PatternSwitches() {}

    public static CallSite typeSwitch(MethodHandles.Lookup caller, String name, MethodType type, Object... labels)
            throws ReflectiveOperationException {
        Object[] resolved = labels.clone();
        for (int i = 0; i < resolved.length; i++) {
            if (resolved[i] instanceof Enum.EnumDesc<?> constant) resolved[i] = constant.resolveConstantDesc(caller);
        }
        MethodHandle search = MethodHandles.lookup().findStatic(PatternSwitches.class, "firstMatch",
                MethodType.methodType(int.class, Object[].class, Object.class, int.class));
        return new ConstantCallSite(search.bindTo(resolved).asType(type));
    }

    /// In a switch over an enum, a string label is the name of a constant.
    public static CallSite enumSwitch(MethodHandles.Lookup caller, String name, MethodType type, Object... labels)
            throws ReflectiveOperationException {
        Object[] resolved = labels.clone();
        for (Object constant : type.parameterType(0).getEnumConstants()) {
            for (int i = 0; i < resolved.length; i++) {
                if (((Enum<?>) constant).name().equals(resolved[i])) resolved[i] = constant;
            }
        }
        return typeSwitch(caller, name, type, resolved);
    }

    /// @param from the search goes on from here after a guard has failed
    /// @return the index of the label, -1 for null, or the number of labels if none matches
    private static int firstMatch(Object[] labels, Object value, int from) {
        if (value == null) return -1;
        int index = from;
        while (index < labels.length && !matches(labels[index], value)) index++;
        return index;
    }

    private static boolean matches(Object label, Object value) {
        if (label instanceof Class<?> type) return type.isInstance(value);
        if (label instanceof Integer number) {
            return value instanceof Number other && other.intValue() == number
                    || value instanceof Character letter && letter.charValue() == number;
        }
        return label.equals(value);
    }
}
