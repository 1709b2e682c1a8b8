package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.compatibility.ReleasedInterface;
import org.corelink.server.config.ConsoleSettings;
import org.corelink.server.config.DeclaredOption;
import org.corelink.server.config.OptionRecord;
import org.junit.jupiter.api.Test;

/** The settings and paths of the server of each release exist today. Only the sources name them without starting it. */
class ServerCompatibilityTest {
    private static final String FILE = "server.txt";
    private static final Pattern VARIABLE = Pattern.compile("\"(CORELINK_[A-Z_]+)\"");
    private static final Pattern MAPPING = Pattern.compile("\\.addMapping\\(([^)]+)\\)");
    private static final Pattern PATH = Pattern.compile("\"(/[^\"]+)\"");
    private static final Pattern CONSTANT = Pattern.compile("\\w+\\.([A-Z]+)");
    private static final Pattern DECLARED_PATH =
            Pattern.compile("<servlet-mapping>.*?<url-pattern>(/.*?)</url-pattern>", Pattern.DOTALL);
    /** The form of a command is sent to its name. */
    private static final Pattern COMMAND_WITH_PAGE =
            Pattern.compile("AdminCommand(?:\\.plain)?\\(\\s*\"(\\w+)\"(?:(?!AdminCommand)[^;])*\\.onPage\\(");

    private static final Pattern START_PAGE = Pattern.compile("<welcome-file>(.*?)</welcome-file>");

    @Test
    void settingsPathsAndStatusAreKept() throws Exception {
        Set<String> facts = facts(sources());
        ServerProcessControl process = new ServerProcessControl();
        process.about().keySet().forEach(name -> facts.add("GET /manager/status?JSON=true server." + name + " string"));
        process.figures()
                .keySet()
                .forEach(name -> facts.add("GET /manager/status?JSON=true process." + name + " integer"));
        ReleasedInterface.assertKept(FILE, facts);
    }

    @Test
    void renamedVariableAndMovedPathsAreReported() throws Exception {
        String changed = sources()
                .replace("\"CORELINK_PORT\"", "\"CORELINK_HTTPS_PORT\"")
                .replace("addMapping(\"/ca.pem\")", "addMapping(\"/ca.crt\")")
                .replace("PATH = \"/live/push\"", "PATH = \"/live\"")
                .replace("<url-pattern>/sign-out<", "<url-pattern>/logout<");
        assertThat(ReleasedInterface.missing(FILE, facts(changed)))
                .filteredOn(fact -> !fact.startsWith("GET "))
                .containsExactly("CORELINK_PORT", "path /ca.pem", "path /live/push", "path /sign-out");
    }

    private static Set<String> facts(String sources) {
        Set<String> facts = new TreeSet<>(found(VARIABLE, sources));
        OptionRecord.options(ConsoleSettings.class)
                .map(DeclaredOption::variable)
                .forEach(facts::add);
        for (String arguments : found(MAPPING, sources)) {
            found(PATH, arguments).forEach(path -> facts.add("path " + path));
            for (String constant : found(CONSTANT, arguments)) {
                found(Pattern.compile(" " + constant + " = \"(/[^\"]+)\""), sources)
                        .forEach(path -> facts.add("path " + path));
            }
        }
        found(DECLARED_PATH, sources).forEach(path -> facts.add("path " + path));
        found(COMMAND_WITH_PAGE, sources).forEach(name -> facts.add("path /" + name));
        found(START_PAGE, sources).forEach(page -> facts.add("path / shows " + page));
        return facts;
    }

    private static List<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    private static String sources() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            StringBuilder sources = new StringBuilder(Files.readString(Path.of("src/main/webapp/WEB-INF/web.xml")));
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sources.append(Files.readString(file));
            }
            return sources.toString();
        }
    }
}
