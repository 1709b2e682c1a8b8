package org.corelink.host.machine;

import java.util.List;

/**
 * A result of the checks of this host.
 *
 * @param subject the part that was checked, in a word or two
 * @param text the result, one sentence
 * @param advice how to fix the problem, one sentence; empty if there is none
 * @param fix commands that fix the problem, to be run as root in this order; empty if there are none
 */
public record Finding(Severity severity, String subject, String text, String advice, List<List<String>> fix) {
    /** The subject of findings about the running container. */
    public static final String CONTAINER = "Container";

    /** Starts the subject of findings about a port. */
    public static final String PORT = "Port ";

    /** Followed by a package. Without the variable, Ubuntu's needrestart would then restart other people's services. */
    static final String INSTALL = "sudo env NEEDRESTART_SUSPEND=1 apt-get install ";

    /** Whether CoreLink can run with this result. */
    public enum Severity {
        OK,
        /** CoreLink runs, with a restriction. */
        WARN,
        /** CoreLink cannot run. */
        FAIL
    }

    public Finding {
        fix = List.copyOf(fix);
    }

    static Finding ok(String subject, String text) {
        return new Finding(Severity.OK, subject, text, "", List.of());
    }

    static Finding warn(String subject, String text, String advice) {
        return new Finding(Severity.WARN, subject, text, advice, List.of());
    }

    static Finding fail(String subject, String text, String advice) {
        return new Finding(Severity.FAIL, subject, text, advice, List.of());
    }

    Finding fixedBy(List<List<String>> commands) {
        return new Finding(severity, subject, text, advice, commands);
    }
}
