package moldau.base;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a class or a member of the public API that has Moldau's internal types in its signature. It keeps working,
/// because it was released, but new programs should use what its comment names. That comment has the tag `@hidden`,
/// which keeps it out of the Javadoc.
///
/// The list of these members, `tests/compatibility/internal-members.txt`, is closed. A new method that takes or
/// returns an internal type belongs in a class outside the public API.
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.CONSTRUCTOR, ElementType.METHOD})
public @interface Internal {}
