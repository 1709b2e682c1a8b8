package org.corelink.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** What {@code ./verify} fetches or builds only for this class. Keep it on one line, because the script reads the source. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("programs")
public @interface Prerequisites {
    /** Names that {@code prepare} in {@code tools.sh} knows, or the commit of an earlier release. */
    String[] value();
}
