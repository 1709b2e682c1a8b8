package org.corelink.node.launcher;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * The name of a program as its user knows it: {@code train.py} of {@code python3 -u train.py --epochs 9}, {@code vllm} of
 * {@code python3 -m vllm serve}. Other arguments may contain secrets and are never part of it.
 */
public final class ProgramName {
    /** Longest name, in characters. */
    private static final int MAX_LENGTH = 32;

    private static final Pattern PYTHON = Pattern.compile("(?:python|pypy)[0-9.]*");

    /** Short options of Python up to the first that has a value, and the value if it follows at once. */
    private static final Pattern WITH_VALUE = Pattern.compile("-[^-cmWX]*([cmWX])(.*)", Pattern.DOTALL);

    private static final String LONG_WITH_VALUE = "--check-hash-based-pycs";

    private ProgramName() {}

    /** The name of the program with these arguments, of which the first is the program itself; null if it has none. */
    public static @Nullable String of(List<String> arguments) {
        if (arguments.isEmpty()) {
            return null;
        }
        // A process may replace its arguments by a single text, such as "worker: token".
        String program = fileName(arguments.getFirst().strip().split("\\s", 2)[0]);
        String script = isPython(program)
                ? script(arguments.subList(1, arguments.size()).iterator())
                : "";
        String name = PrintableText.clean(script.isEmpty() ? program : script, MAX_LENGTH);
        return name.isEmpty() ? null : name;
    }

    /** The same of a command line whose arguments are separated by spaces. */
    public static @Nullable String ofLine(String commandLine) {
        return of(Arrays.asList(commandLine.split(" ", -1)));
    }

    public static boolean isPython(String fileName) {
        return PYTHON.matcher(fileName).matches();
    }

    /** The script or module that Python runs; empty if it runs neither. */
    private static String script(Iterator<String> arguments) {
        while (arguments.hasNext()) {
            String argument = arguments.next();
            Matcher option = WITH_VALUE.matcher(argument);
            if (!argument.startsWith("-")) {
                return fileName(argument);
            }
            if (argument.equals("-")) {
                return "";
            }
            if (option.matches()) {
                boolean follows = option.group(2).isEmpty() && arguments.hasNext();
                String value = follows ? arguments.next() : option.group(2);
                switch (option.group(1)) {
                    case "c" -> {
                        return "";
                    }
                    case "m" -> {
                        return value;
                    }
                    default -> {
                        // The value of another option.
                    }
                }
            } else if (argument.equals(LONG_WITH_VALUE) && arguments.hasNext()) {
                arguments.next();
            }
        }
        return "";
    }

    private static String fileName(String path) {
        String name = path.replaceFirst("(?<!/)/++$", "");
        return name.substring(name.lastIndexOf('/') + 1);
    }
}
