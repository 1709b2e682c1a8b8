package org.corelink.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A test class whose {@link Sandbox} keeps the machine's PID namespace, as for Docker's {@code --pid host} or the process IDs in the kernel's
 * log. Such a class sees other tests' processes, so it must never kill one by its name.
 * {@code ./verify} reads this annotation from the source.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.SOURCE)
public @interface NeedsMachinePids {}
