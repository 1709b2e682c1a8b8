package org.corelink.auth.access;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.shared.Impure;
import org.corelink.shared.RegularFile;
import org.corelink.shared.files.ErrorText;

/** Passes events on to the audit log, and remembers the last sign-in of each person. Any thread. */
@Impure
public final class LastSignIns implements AuditLog {
    private static final System.Logger LOG = System.getLogger(LastSignIns.class.getName());
    private static final String SIGN_IN = "sign-in";
    private static final Pattern LINE = Pattern.compile(
            "(\\S++) corelink-audit " + SIGN_IN + " address=\\S++ user=\"((?:[^\"\\\\]|\\\\.)*+)\"(?: method=\\S++)?");

    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u\\{(\\p{XDigit}{1,6})}|(.))");

    private final AuditLog log;
    private final Map<String, Instant> times = new ConcurrentHashMap<>();

    /** The sign-ins from now on, which {@code log} stores. */
    public LastSignIns(AuditLog log) {
        this.log = log;
    }

    @Override
    public void record(AuditEvent event) {
        if (event.what().equals(SIGN_IN)) {
            add(event.user(), Instant.now());
        }
        log.record(event);
    }

    /** When each person has signed in last. */
    public Map<String, Instant> times() {
        return Map.copyOf(times);
    }

    private void add(String user, Instant time) {
        times.merge(user, time, (one, other) -> one.isAfter(other) ? one : other);
    }

    /** Adds the sign-ins of the stored lines. Blocks. */
    public void load(Path file) {
        for (String end : List.of("", ".1", ".2")) {
            Path part = file.resolveSibling(file.getFileName() + end);
            // Each byte is a character, because a damaged line must not end the reading.
            try (BufferedReader lines =
                    new BufferedReader(new InputStreamReader(RegularFile.open(part), StandardCharsets.ISO_8859_1))) {
                if (Files.size(part) > 2 * AuditFile.FULL) {
                    throw new IOException("The file is too large to be an audit log.");
                }
                lines.lines().forEach(this::read);
            } catch (NoSuchFileException e) {
                LOG.log(System.Logger.Level.TRACE, "there is no such file", e);
            } catch (IOException | UncheckedIOException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Could not read {0}, so earlier sign-in times are unknown. {1}",
                        part,
                        ErrorText.of(e));
            }
        }
    }

    void read(String line) {
        Matcher event = LINE.matcher(line);
        if (event.matches()) {
            add(
                    ESCAPE.matcher(event.group(2))
                            .replaceAll(escape -> Matcher.quoteReplacement(
                                    escape.group(1) == null
                                            ? escape.group(2)
                                            : Character.toString(Integer.parseInt(escape.group(1), 16)))),
                    Instant.parse(event.group(1)));
        }
    }
}
