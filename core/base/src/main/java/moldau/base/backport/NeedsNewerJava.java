package moldau.base.backport;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Lets a class and its nested classes use APIs that Java 17 lacks. Such calls must be guarded by a version check.
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface NeedsNewerJava {
    /// The check that keeps older versions of Java away from the calls.
    String guard();
}
