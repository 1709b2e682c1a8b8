package org.corelink.host.real;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.concurrent.TimeUnit;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Timeout;

/**
 * A test class that needs systemd hosts with these programs, which {@code ./verify} downloads. Keep the
 * annotation on one line, because the script reads it from the source.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@NeedsRoot
public @interface RealPrograms {
    /** Names from {@code real/programs.txt}. Name {@code systemd} only if the class needs nothing else. */
    String[] value();
}
