package moldau.trials;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Stands in for the compiler's warning, which would also object to our own use of what we deprecate for programs.
@Tag("long")
class DeprecatedCallsTest {
    /// Java 17 has no other way to get a thread's id, or to act as a subject.
    private static final List<String> NEEDED = List.of(
            "ThreadMethods uses java.lang.Thread.getId()", "OsLoop uses java.lang.Thread.getId()",
            "NetworkMethods uses javax.security.auth.Subject.doAs(javax.security.auth.Subject,"
                    + " java.security.PrivilegedExceptionAction)");

    @Test
    void nothingThatOthersHaveDeprecatedIsUsed() {
        List<String> uses = new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("moldau").stream().flatMap(each -> each.getAccessesFromSelf().stream())
                .filter(each -> each.getTarget().resolveMember().filter(this::isDeprecatedByOthers).isPresent())
                .map(this::describe).distinct().sorted().toList();
        assertEquals(NEEDED.stream().sorted().toList(), uses);
    }

    private boolean isDeprecatedByOthers(JavaMember member) {
        return !member.getOwner().getName().startsWith("moldau.")
                && (member.isAnnotatedWith(Deprecated.class) || member.getOwner().isAnnotatedWith(Deprecated.class));
    }

    private String describe(JavaAccess<?> access) {
        return access.getOriginOwner().getSimpleName() + " uses " + access.getTarget().getFullName();
    }
}
