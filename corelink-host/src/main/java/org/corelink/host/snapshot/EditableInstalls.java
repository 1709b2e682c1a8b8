package org.corelink.host.snapshot;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.shared.text.ShellWord;

/**
 * Finds editable installs of the project in the Python environments that a job may use. They import the original code, unless the same
 * directories of the copy are on {@code PYTHONPATH}.
 */
record EditableInstalls(Project project, CopyPlan plan, JobFields job) {
    private static final String PACKAGE_FILE = "/__init__.py";
    private static final Pattern MAPPING = Pattern.compile("(?:['\"]([\\w.]++)['\"]: *+)?['\"](/[^'\"\\n]++)(?=['\"])");
    private static final Pattern IN_COPY = Pattern.compile("/\\.corelink-snapshots/[\\w.-]++");
    private static final Pattern SHORT_OPTION = Pattern.compile("-\\w++");
    private static final Pattern VERSION = Pattern.compile("[0-9.]*+");

    /**
     * @param directories those to add to {@code PYTHONPATH}, within the project
     * @param warning about those for which that would go wrong
     */
    record Imports(List<String> directories, Optional<String> warning) {}

    /** @param isRenamed whether a package has another name than its directory, so that no path leads to it */
    private record Source(String directory, String environment, boolean isRenamed) {}

    Imports imports(List<String> environments) {
        Set<String> searchedFirst = searchedFirst();
        Set<String> directories = new LinkedHashSet<>();
        Optional<String> warning = Optional.empty();
        for (Source source : sources(environments)) {
            String directory = source.directory();
            if (!plan.isCopied(directory) || (searchedFirst.contains(directory) && !source.isRenamed())) {
                continue;
            }
            Optional<String> obstacle = obstacle(source);
            if (obstacle.isEmpty()) {
                directories.add(directory);
            } else {
                warning = obstacle.map(text -> "Warning: " + source.environment()
                        + " has an editable install of the project, so imports get the original code, not the"
                        + " snapshot's. " + text);
            }
        }
        return new Imports(warning.isEmpty() ? List.copyOf(directories) : List.of(), warning);
    }

    private Optional<String> obstacle(Source source) {
        if (source.isRenamed() || project.file(source.directory()).contains(":")) {
            return Optional.of("PYTHONPATH can't lead to it, because of its directory's name.");
        }
        Set<String> hidden =
                new ImportConflicts(project.tree()).between(project.file(source.directory()), source.environment());
        if (hidden.isEmpty()) {
            return Optional.empty();
        }
        List<String> path = new ArrayList<>(job.searchPath("PYTHONPATH"));
        path.add(searchPath(project.root(), List.of(source.directory())));
        return Optional.of("On PYTHONPATH, the project would hide the installed " + Names.listSome(hidden)
                + ". To accept that, put this in front of the command: PYTHONPATH="
                + ShellWord.of(String.join(":", path)));
    }

    static String searchPath(String root, List<String> directories) {
        return directories.stream()
                .map(directory -> directory.isEmpty() ? root : root + "/" + directory)
                .collect(Collectors.joining(":"));
    }

    /** Python looks in {@code PYTHONPATH} and beside its script first. */
    private Set<String> searchedFirst() {
        List<String> typed = new ArrayList<>(job.searchPath("PYTHONPATH"));
        Optional<String> script =
                job.words().stream().filter(word -> word.endsWith(".py")).findFirst();
        if (script.isPresent()) {
            typed.add(Names.parent(script.get()));
        } else if (runsModuleOrCode()) {
            typed.add(".");
        }
        Set<String> directories = new HashSet<>();
        typed.forEach(path -> project.locate(path).ifPresent(directories::add));
        return directories;
    }

    private boolean runsModuleOrCode() {
        boolean isAfterPython = false;
        List<String> words = job.spacedWords();
        for (String word : words.subList(0, words.size() - 1)) {
            if (isAfterPython && (word.equals("-m") || word.equals("-c"))) {
                return true;
            }
            int python = word.lastIndexOf("python");
            boolean isPython = python >= 0
                    && VERSION.matcher(word.substring(python + "python".length()))
                            .matches();
            isAfterPython =
                    isPython || (isAfterPython && SHORT_OPTION.matcher(word).matches());
        }
        return false;
    }

    /** A path file has a directory on each line, and an import hook has each package's own in quotes. */
    private List<Source> sources(List<String> environments) {
        List<Source> sources = new ArrayList<>();
        for (String environment : environments) {
            for (String file : installFiles(project.tree(), environment)) {
                // A running job can have installed the project from its copy.
                String text = IN_COPY.matcher(project.tree().readOrEmpty(file)).replaceAll("");
                text.lines()
                        .filter(this::isInProject)
                        .flatMap(line -> project.locate(line).stream())
                        .forEach(directory -> sources.add(new Source(directory, environment, false)));
                MAPPING.matcher(text)
                        .results()
                        .flatMap(match -> mappedSource(match, environment).stream())
                        .forEach(sources::add);
            }
        }
        return sources;
    }

    private Optional<Source> mappedSource(MatchResult match, String environment) {
        String path = match.group(2);
        String module = path.endsWith(PACKAGE_FILE) ? Names.parent(path) : path;
        String parent = Names.parent(module);
        String name = match.group(1);
        boolean isSubmodule = name != null && name.contains(".");
        if (!isInProject(parent)
                || isSubmodule
                || project.tree().stat(parent + PACKAGE_FILE).exists()) {
            return Optional.empty();
        }
        boolean isRenamed =
                name != null && !Names.last(module).split("\\.", -1)[0].equals(name);
        return project.locate(parent).map(directory -> new Source(directory, environment, isRenamed));
    }

    /** The files of an environment that can name the directory of an editable install. */
    static List<String> installFiles(FileTree tree, String environment) {
        return children(tree, environment + "/lib")
                .filter(directory -> Names.last(directory).startsWith("python"))
                .flatMap(directory -> Stream.of(directory + "/site-packages", directory + "/dist-packages"))
                .flatMap(directory -> children(tree, directory))
                .filter(file -> file.endsWith(".pth")
                        || file.endsWith(".egg-link")
                        || (file.endsWith(".py") && Names.last(file).contains("editable")))
                .toList();
    }

    private boolean isInProject(String path) {
        return Names.isWithin(path, project.root()) || Names.isWithin(path, project.realRoot());
    }

    Set<String> environments(Optional<String> poetry) {
        String home = job.variable("HOME");
        Set<String> all = new LinkedHashSet<>();
        Stream.of("VIRTUAL_ENV", "CONDA_PREFIX", "UV_PROJECT_ENVIRONMENT")
                .map(job::variable)
                .forEach(all::add);
        Stream.concat(job.words().stream().limit(1), Stream.of("python", "python3"))
                .flatMap(name -> job.findProgram(project, name).stream())
                .map(Names::parent)
                .filter(directory -> directory.endsWith("/bin"))
                .forEach(directory -> all.add(Names.parent(directory)));
        for (String path : plan.originals()) {
            // Such as .venv or .pixi, in the job's directory or above it.
            if (!path.contains("/") || Names.isWithin(project.jobDirectory(), Names.parent(path))) {
                if (project.tree().stat(project.file(path + "/lib")).isDirectory()) {
                    all.add(project.file(path));
                }
                children(project.tree(), project.file(path + "/envs")).forEach(all::add);
            }
        }
        project.tree()
                .readOrEmpty(home + "/.conda/environments.txt")
                .lines()
                .filter(path -> job.words().contains(path) || job.words().contains(Names.last(path)))
                .forEach(all::add);
        poetry.ifPresent(all::add);
        children(project.tree(), project.file(".pixi/envs")).forEach(all::add);
        all.add(home + "/.local");
        all.remove("");
        return all;
    }

    private static Stream<String> children(FileTree tree, String directory) {
        return tree.list(directory).stream().map(name -> directory + "/" + name);
    }
}
