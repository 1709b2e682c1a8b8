package org.corelink.host.snapshot;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.shared.text.ShellWord;

/** Finds editable installs of the project in the Python environments that a job may use. They import the original code. */
record EditableInstalls(Project project, CopyPlan plan, JobFields job) {
    private static final String PACKAGE_FILE = "/__init__.py";
    private static final Pattern QUOTED = Pattern.compile("['\"](/[^'\"\\n]++)(?=['\"])");
    private static final Pattern SHORT_OPTION = Pattern.compile("-\\w++");
    private static final Pattern VERSION = Pattern.compile("[0-9.]*+");

    Optional<String> warning() {
        SortedMap<String, String> missed = importedDirectories();
        Set<String> searchedFirst = searchedFirst();
        missed.keySet().removeIf(directory -> !plan.isCopied(directory) || searchedFirst.contains(directory));
        if (missed.isEmpty()) {
            return Optional.empty();
        }
        List<String> path = new ArrayList<>();
        missed.keySet().forEach(directory -> path.add(directory.isEmpty() ? project.root() : project.file(directory)));
        path.addAll(job.searchPath("PYTHONPATH"));
        return Optional.of("Warning: " + missed.firstEntry().getValue()
                + " has an editable install of the project, so imports get the original code, not the snapshot's."
                + " Put this in front of the command: PYTHONPATH=" + ShellWord.of(String.join(":", path)));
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

    /** The directories of the project from which an editable install imports, each with its environment. */
    private SortedMap<String, String> importedDirectories() {
        SortedMap<String, String> found = new TreeMap<>();
        for (String environment : environments()) {
            for (String file : installFiles(project.resolve(environment))) {
                for (String directory : directoriesIn(project.tree().readOrEmpty(file))) {
                    project.locate(directory).ifPresent(inside -> found.put(inside, environment));
                }
            }
        }
        return found;
    }

    private List<String> installFiles(String environment) {
        return children(environment + "/lib")
                .filter(directory -> Names.last(directory).startsWith("python"))
                .flatMap(directory -> Stream.of(directory + "/site-packages", directory + "/dist-packages"))
                .flatMap(this::children)
                .filter(file -> file.endsWith(".pth")
                        || file.endsWith(".egg-link")
                        || (file.endsWith(".py") && Names.last(file).contains("editable")))
                .toList();
    }

    /** A path file has a directory on each line, and an import hook has each package's own in quotes. */
    private List<String> directoriesIn(String text) {
        List<String> directories =
                new ArrayList<>(text.lines().filter(this::isInProject).toList());
        QUOTED.matcher(text).results().map(match -> match.group(1)).forEach(path -> {
            String parent = Names.parent(path.endsWith(PACKAGE_FILE) ? Names.parent(path) : path);
            if (isInProject(parent)
                    && !project.tree().stat(parent + PACKAGE_FILE).exists()) {
                directories.add(parent);
            }
        });
        return directories;
    }

    private boolean isInProject(String path) {
        return Names.isWithin(path, project.root()) || Names.isWithin(path, project.realRoot());
    }

    private Set<String> environments() {
        String home = job.variable("HOME");
        Set<String> all = new LinkedHashSet<>();
        Stream.of("VIRTUAL_ENV", "CONDA_PREFIX", "UV_PROJECT_ENVIRONMENT")
                .map(job::variable)
                .forEach(all::add);
        Stream.concat(job.words().stream().limit(1), Stream.of("python", "python3"))
                .flatMap(name -> findProgram(name).stream())
                .map(Names::parent)
                .filter(directory -> directory.endsWith("/bin"))
                .forEach(directory -> all.add(Names.parent(directory)));
        plan.originals().stream()
                .filter(path -> !path.contains("/")
                        && project.tree().stat(project.file(path + "/lib")).isDirectory())
                .forEach(path -> all.add(project.file(path)));
        project.tree()
                .readOrEmpty(home + "/.conda/environments.txt")
                .lines()
                .filter(path -> job.words().contains(path) || job.words().contains(Names.last(path)))
                .forEach(all::add);
        if (job.words().contains("poetry")) {
            children(home + "/.cache/pypoetry/virtualenvs").forEach(all::add);
        }
        children(project.file(".pixi/envs")).forEach(all::add);
        all.add(home + "/.local");
        all.remove("");
        return all;
    }

    private Optional<String> findProgram(String name) {
        if (name.contains("/")) {
            return Optional.of(name);
        }
        return job.searchPath("PATH").stream()
                .map(directory -> directory + "/" + name)
                .filter(file -> project.tree().isExecutable(project.resolve(file)))
                .findFirst();
    }

    private Stream<String> children(String directory) {
        return project.tree().list(directory).stream().map(name -> directory + "/" + name);
    }
}
