package org.corelink.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** A test that runs programs which a minimal Linux system lacks. {@code sudo ./verify CLASS} installs them and runs it. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag("programs")
public @interface NeedsPrograms {
    /** The commands, such as {@code gcc}. */
    String[] value();
}
