package moldau.swap.trials;

import static java.lang.classfile.ClassFile.ACC_ABSTRACT;
import static java.lang.classfile.ClassFile.ACC_ENUM;
import static java.lang.classfile.ClassFile.ACC_FINAL;
import static java.lang.classfile.ClassFile.ACC_INTERFACE;
import static java.lang.classfile.ClassFile.ACC_PROTECTED;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Where a program that was compiled against the public packages of Apache's jars would not link with ours: when it
/// calls, reads, extends or implements what is there.
final class LinkFailures {
    private static final Pattern PUBLISHED = Pattern.compile("org/apache/kafka/(clients/(producer|consumer|admin)"
            + "|common(/(acl|config|config/provider|config/types|errors|header|metrics|metrics/stats|quota|resource"
            + "|serialization|security/(auth|oauthbearer|plain|scram|token/delegation)))?"
            + "|common/replica|server/(authorizer|policy|quota)"
            + "|streams(/(?!internals)[a-z]+)*)/[\\w$]+");
    private static final Pattern TYPE = Pattern.compile("L(org/[^;]+);");

    private final CompiledClasses apaches;
    private final CompiledClasses ours;
    private final Set<String> failures = new TreeSet<>();

    private LinkFailures(CompiledClasses apaches, CompiledClasses ours) {
        this.apaches = apaches;
        this.ours = ours;
    }

    /// Each as `what fails class.member`, without `org/apache/kafka/`.
    static Set<String> between(CompiledClasses apaches, CompiledClasses ours) {
        var search = new LinkFailures(apaches, ours);
        apaches.names().stream().filter(search::isPublished).forEach(search::compare);
        return search.failures;
    }

    private boolean isPublished(String name) {
        return PUBLISHED.matcher(name).matches()
                && apaches.find(name).filter(type -> has(type.flags(), ACC_PUBLIC)).isPresent()
                && (!name.contains("$") || isPublished(name.substring(0, name.lastIndexOf('$'))));
    }

    /// Nobody uses members that take or give what is Apache's inside, unless we have it too.
    private boolean isUsable(String descriptor) {
        return TYPE.matcher(descriptor).results().map(each -> each.group(1))
                .allMatch(each -> isPublished(each) || ours.find(each).isPresent() && !each.contains("/internal"));
    }

    private void compare(String name) {
        ClassModel theirs = apaches.find(name).orElseThrow();
        ClassModel twin = ours.find(name).filter(each -> has(each.flags(), ACC_PUBLIC)).orElse(null);
        if (twin == null || has(twin.flags(), ACC_INTERFACE) != has(theirs.flags(), ACC_INTERFACE)) {
            fail("missing", name);
            return;
        }
        boolean isOpen = isOpen(theirs);
        if (isOpen && isClosed(twin)) {
            fail(twin.findAttribute(Attributes.record()).isPresent() ? "record" : "final", name);
            isOpen = false;
        }
        if (has(twin.flags(), ACC_ABSTRACT) && !has(theirs.flags(), ACC_ABSTRACT | ACC_ENUM)) fail("abstract", name);
        List<String> lineage = ours.lineage(name).stream().map(each -> each.thisClass().asInternalName()).toList();
        for (ClassModel ancestor : apaches.lineage(name)) {
            String ancestorName = ancestor.thisClass().asInternalName();
            boolean isSeen = isPublished(ancestorName) || ancestorName.startsWith("java");
            if (isSeen && !lineage.contains(ancestorName)) fail("missing", name + " as " + ancestorName);
            // What comes from a class that is not compared by itself is compared here.
            if (ancestor == theirs || !isSeen) compareMembers(name, ancestor, isOpen);
        }
        if (isOpen) compareDuties(name);
    }

    /// Whether a program can extend or implement it.
    private static boolean isOpen(ClassModel type) {
        return !isClosed(type) && (has(type.flags(), ACC_INTERFACE) || type.methods().stream().anyMatch(each ->
                each.methodName().equalsString("<init>") && has(each.flags(), ACC_PUBLIC | ACC_PROTECTED)));
    }

    private static boolean isClosed(ClassModel type) {
        return has(type.flags(), ACC_FINAL) || type.findAttribute(Attributes.permittedSubclasses()).isPresent();
    }

    private void compareMembers(String owner, ClassModel declaring, boolean isOpen) {
        int offered = isOpen ? ACC_PUBLIC | ACC_PROTECTED : ACC_PUBLIC;
        for (MethodModel each : declaring.methods()) {
            String name = each.methodName().stringValue();
            String type = each.methodType().stringValue();
            if (!has(each.flags(), offered) || has(each.flags(), ACC_SYNTHETIC) || !isUsable(type)) continue;
            if (name.equals("<init>") && !declaring.thisClass().name().equalsString(owner)) continue;
            MethodModel twin = ours.method(owner, name, type).orElse(null);
            if (twin == null || !serves(twin.flags(), each.flags())) {
                fail(absence(each.flags()), owner + "." + name + type);
            } else if (isOpen && has(twin.flags(), ACC_FINAL) && !has(each.flags(), ACC_FINAL | ACC_STATIC)) {
                fail("final", owner + "." + name + type);
            }
        }
        for (FieldModel each : declaring.fields()) {
            String name = each.fieldName().stringValue();
            String type = each.fieldType().stringValue();
            // Of a constant the program holds a copy.
            boolean isRead = each.findAttribute(Attributes.constantValue()).isEmpty();
            if (has(each.flags(), offered) && isRead && isUsable(type)
                    && ours.field(owner, name, type).filter(twin -> serves(twin.flags(), each.flags())).isEmpty()) {
                fail(absence(each.flags()), owner + "." + name);
            }
        }
    }

    /// A program's class has written the methods that are abstract in Apache's; ours must ask for no others.
    private void compareDuties(String owner) {
        for (ClassModel ancestor : ours.lineage(owner)) {
            for (MethodModel each : ancestor.methods()) {
                if (!has(each.flags(), ACC_ABSTRACT)) continue;
                String name = each.methodName().stringValue();
                String type = each.methodType().stringValue();
                if (isDuty(ours, owner, name, type) && !isDuty(apaches, owner, name, type)) {
                    fail("abstract", owner + "." + name + type);
                }
            }
        }
    }

    private static boolean isDuty(CompiledClasses classes, String owner, String name, String type) {
        return classes.method(owner, name, type).filter(each -> has(each.flags(), ACC_ABSTRACT)).isPresent();
    }

    private static String absence(AccessFlags member) {
        return has(member, ACC_PUBLIC) ? "missing" : "protected";
    }

    private static boolean serves(AccessFlags ours, AccessFlags theirs) {
        return has(ours, has(theirs, ACC_PUBLIC) ? ACC_PUBLIC : ACC_PUBLIC | ACC_PROTECTED)
                && has(ours, ACC_STATIC) == has(theirs, ACC_STATIC);
    }

    private static boolean has(AccessFlags flags, int anyOf) {
        return (flags.flagsMask() & anyOf) != 0;
    }

    private void fail(String how, String what) {
        failures.add(how + " " + what.replace("org/apache/kafka/", ""));
    }
}
