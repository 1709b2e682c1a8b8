package org.corelink.host.snapshot;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** An editable install comes last on Python's path, and {@code PYTHONPATH} first. This finds the modules for which that makes a difference. */
record ImportConflicts(FileTree tree) {
    /** The names that both this directory and the environment, with its standard library, can import. */
    Set<String> between(String directory, String environment) {
        Set<String> own = modules(directory, false);
        Set<String> installed = new HashSet<>();
        libraries(environment).forEach(library -> installed.addAll(modules(library, true)));
        own.retainAll(installed);
        return own;
    }

    private List<String> libraries(String environment) {
        String base = tree.realPath(environment + "/bin/python3")
                .map(python -> Names.parent(Names.parent(python)))
                .orElse("/usr");
        String settings = tree.readOrEmpty(environment + "/pyvenv.cfg");
        boolean isIsolated = settings.contains("include-system-site-packages = false");
        List<String> libraries = new ArrayList<>();
        for (String prefix : List.of(environment, base)) {
            for (String name : tree.list(prefix + "/lib")) {
                String library = prefix + "/lib/" + name;
                if (name.startsWith("python3")) {
                    libraries.addAll(List.of(library, library + "/lib-dynload"));
                    if (prefix.equals(environment) || !isIsolated) {
                        libraries.addAll(List.of(library + "/site-packages", library + "/dist-packages"));
                    }
                }
            }
        }
        return libraries;
    }

    /** A directory without {@code __init__.py} hides nothing, but can be hidden. */
    private Set<String> modules(String directory, boolean hasNamespaces) {
        Set<String> modules = new HashSet<>();
        for (String name : tree.list(directory)) {
            int dot = name.indexOf('.');
            if (Stream.of(".py", ".so").anyMatch(name::endsWith)) {
                modules.add(name.substring(0, dot));
            } else if (dot < 0
                    && (hasNamespaces
                            || tree.stat(directory + "/" + name + "/__init__.py")
                                    .exists())) {
                modules.add(name);
            }
        }
        return modules;
    }
}
