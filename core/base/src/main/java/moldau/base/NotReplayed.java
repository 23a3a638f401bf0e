package moldau.base;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks state that a replay of the log does not bring back. The simulator replays each state machine's log, and
/// requires every other field to equal that of the live machine.
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.FIELD, ElementType.TYPE})
public @interface NotReplayed {
    /// Why a restart or a change of leader may lose it.
    String value();

    /// The name of a boolean method of the same class, if the state is exempt only while that returns true.
    String when() default "";
}
