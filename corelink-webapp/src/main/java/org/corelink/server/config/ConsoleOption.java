package org.corelink.server.config;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares an option of the console for the command line, the settings file, and the variables of a container. It belongs to a
 * component of {@link ConsoleSettings}, or of a record in it. {@link DeclaredOption} describes the types of these components.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface ConsoleOption {
    /** Such as {@code --idle-limit}. */
    String name();

    /** Name of the value in the help. For a duration, it is the unit. */
    String value();

    /** Text of the default value; empty for none. */
    String standard() default "";

    /** Sentence for the help and the manual. */
    String description();

    /** Name of the variable; empty if it follows from that of the option, as {@code CORELINK_IDLE_LIMIT} does. */
    String variable() default "";
}
