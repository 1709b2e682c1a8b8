package org.corelink.host.snapshot;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says where a job would use the project's original code in spite of its snapshot. */
record OriginalCodeWarnings(Project project, CopyPlan plan, JobFields job) {
    static final Set<String> SCRIPTS = Set.of("py", "sh", "bash", "jl", "R", "pl", "slurm", "sbatch");
    private static final Set<String> YAML = Set.of("yml", "yaml");
    private static final Set<String> SETTINGS = Set.of("yml", "yaml", "toml", "cfg");
    private static final List<String> PACKAGE_FILES = List.of("__init__.py", "setup.py", "pyproject.toml");

    /** The directory may be a data set. */
    private static final int MAX_LISTED_FILES = 200;

    private static final Pattern INTERPRETER = Pattern.compile("python[0-9.]*+|bash|sh");
    private static final Pattern SCRIPT_OPERAND = Pattern.compile("[^\\s/-]\\S*\\.(?:py|sh)");
    private static final Pattern OPTION_NAME = Pattern.compile("^[\\w.-]++=");
    private static final Pattern WORD = Pattern.compile("[\\w.-]++");
    private static final Pattern SPACE = Pattern.compile("\\s++");
    private static final Pattern LEADS_INTO_COPY = Pattern.compile("HOME|PWD|OLDPWD|\\w*PATH");

    List<String> all() {
        List<String> warnings = new ArrayList<>();
        missingScript().ifPresent(warnings::add);
        namedFiles().forEach(word -> uncopiedFile(word).ifPresent(warnings::add));
        Set<String> linked = linkedCode();
        if (!linked.isEmpty()) {
            warnings.add("Warning: This code is ignored by Git, too large or linked from elsewhere, so jobs use the"
                    + " original: "
                    + Names.listSome(linked));
        }
        Set<String> split = plan.splitDirectories(project);
        if (!split.isEmpty()) {
            warnings.add("Warning: In these untracked directories, some files are copied and others are links, so a job"
                    + " could overwrite half of an earlier result. If they have results, add them to .gitignore: "
                    + Names.listSome(split));
        }
        SortedMap<String, String> texts = plan.texts(SCRIPTS);
        texts.putAll(plan.texts(SETTINGS));
        List<String> files = filesWithProjectPath(texts);
        if (!files.isEmpty()) {
            warnings.add("Warning: These files name the project's own path, which leads to the original code. Use a"
                    + " relative path in: "
                    + Names.listSome(files));
        }
        for (String name : variablesWithProjectPath(texts.values())) {
            warnings.add("Warning: " + name + " leads to the original code. To make it lead into the snapshot, put "
                    + name + "=\"$" + name + "\" in front of the command.");
        }
        return warnings;
    }

    private Optional<String> missingScript() {
        List<String> words = job.spacedWords();
        if (words.size() < 2
                || !INTERPRETER.matcher(Names.last(words.getFirst())).matches()) {
            return Optional.empty();
        }
        return Optional.of(words.get(1))
                .filter(script -> SCRIPT_OPERAND.matcher(script).matches())
                .filter(script -> !project.tree().stat(project.resolve(script)).exists())
                .map(script ->
                        "Warning: " + script + " doesn't exist, so it isn't in the snapshot. Check its spelling.");
    }

    /** The words of the command that may be files, also within an argument or after an option's name. */
    private Set<String> namedFiles() {
        Set<String> words = new LinkedHashSet<>();
        job.words().stream()
                .flatMap(word -> Stream.concat(Stream.of(word), SPACE.splitAsStream(word)))
                .forEach(word -> words.add(OPTION_NAME.matcher(word).replaceFirst("")));
        return words;
    }

    private Optional<String> uncopiedFile(String word) {
        boolean isScript = Names.hasExtension(word, SCRIPTS);
        boolean isProgram =
                word.equals(job.words().getFirst()) && word.contains("/") && !("/" + word).contains("/bin/");
        boolean isCode = isScript || isProgram || Names.hasExtension(word, YAML);
        if (!isCode || !project.tree().stat(project.resolve(word)).isFile()) {
            return Optional.empty();
        }
        Optional<String> path = project.locate(word);
        if (path.isEmpty() && isScript) {
            return Optional.of("Warning: " + word + " is outside the project, so it isn't in the snapshot.");
        }
        return path.filter(inside -> !plan.isCopied(inside))
                .map(_ -> "Warning: " + word + " is ignored by Git or too large, so the job uses the original.");
    }

    private Set<String> linkedCode() {
        List<String> linked = new ArrayList<>(plan.originals());
        job.words().stream()
                .filter(word -> Names.hasExtension(word, SCRIPTS))
                .forEach(word -> project.locate(word).ifPresent(linked::remove));
        Set<String> code = new HashSet<>();
        if (!linked.isEmpty()) {
            Collection<String> scripts = plan.texts(SCRIPTS).values();
            Set<String> pathWords = pathWords(scripts);
            linked.stream().filter(path -> isCode(path, scripts, pathWords)).forEach(code::add);
        }
        job.searchPath("PYTHONPATH").stream()
                .flatMap(path -> project.locate(path).stream())
                .filter(path -> !plan.isCopied(path) && !path.contains("site-packages"))
                .filter(path -> project.tree().stat(project.file(path)).isDirectory())
                .forEach(code::add);
        return code;
    }

    private boolean isCode(String path, Collection<String> scripts, Set<String> pathWords) {
        FileTree tree = project.tree();
        String file = project.file(path);
        String name = Names.last(path);
        if ((name.endsWith(".py") || name.endsWith(".so")) && !name.equals("_version.py")) {
            return true;
        }
        if (!tree.stat(file).isDirectory()) {
            return false;
        }
        boolean isPackage = PACKAGE_FILES.stream()
                .anyMatch(each -> tree.stat(file + "/" + each).isFile());
        if (isPackage || pathWords.contains(name)) {
            return true;
        }
        boolean hasModules = tree.list(file, MAX_LISTED_FILES).stream().anyMatch(each -> each.endsWith(".py"));
        return hasModules && occurs("(?md)^(?:from|import) ++", name, scripts);
    }

    /** The words on the lines that change Python's path. */
    private static Set<String> pathWords(Collection<String> scripts) {
        Set<String> words = new HashSet<>();
        for (String script : scripts) {
            for (String marker : List.of("sys.path", "PYTHONPATH")) {
                for (int start = script.indexOf(marker); start >= 0; ) {
                    int end = endOfLine(script, start);
                    WORD.matcher(script.substring(start + marker.length(), end))
                            .results()
                            .map(MatchResult::group)
                            .forEach(words::add);
                    start = script.indexOf(marker, end);
                }
            }
        }
        return words;
    }

    private static int endOfLine(String text, int position) {
        int end = text.indexOf('\n', position);
        return end < 0 ? text.length() : end;
    }

    /** Whether a text has the whole word after this pattern. */
    private static boolean occurs(String before, String word, Collection<String> texts) {
        Pattern pattern = Pattern.compile(before + Pattern.quote(word) + "\\b");
        return texts.stream()
                .anyMatch(text -> text.contains(word) && pattern.matcher(text).find());
    }

    /** The ways in which code can write the project's root. */
    private List<String> spellings() {
        String home = job.variable("HOME");
        List<String> spellings = new ArrayList<>();
        for (String root : project.roots()) {
            spellings.add(root);
            if (!home.isEmpty() && root.startsWith(home + "/")) {
                Stream.of("~", "$HOME", "${HOME}")
                        .forEach(start -> spellings.add(start + root.substring(home.length())));
            }
        }
        return spellings;
    }

    private List<String> filesWithProjectPath(SortedMap<String, String> texts) {
        String root = spellings().stream().map(Pattern::quote).collect(Collectors.joining("|"));
        Pattern path = Pattern.compile("(?<![\\w./])(?:" + root + ")(?![\\w.-])/?+([\\w./-]*+)");
        String name = Names.last(project.root());
        List<String> files = new ArrayList<>();
        texts.forEach((file, text) -> {
            if (text.contains(name) && text.lines().anyMatch(line -> namesCopiedPath(line, path))) {
                files.add(file);
            }
        });
        return files;
    }

    private boolean namesCopiedPath(String line, Pattern path) {
        Matcher match = path.matcher(line);
        if (line.indexOf('/') < 0 || !match.find() || line.lastIndexOf('#', match.start()) >= 0) {
            return false;
        }
        String inside = match.group(1);
        return plan.isCopied(inside.endsWith("/") ? Names.parent(inside) : inside);
    }

    /** The variables that lead to copied code, and that the code uses. */
    private List<String> variablesWithProjectPath(Collection<String> texts) {
        List<String> spellings = spellings();
        return job.variables().keySet().stream()
                .filter(name -> spellings.stream().anyMatch(root -> Names.isWithin(job.variable(name), root)))
                .filter(name -> !LEADS_INTO_COPY.matcher(name).matches())
                .filter(name -> project.locate(job.variable(name))
                        .filter(plan::isCopied)
                        .isPresent())
                .filter(name -> occurs("\\b", name, texts))
                .sorted()
                .toList();
    }
}
