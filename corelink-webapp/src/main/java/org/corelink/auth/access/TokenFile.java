package org.corelink.auth.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.Sha256;
import org.corelink.shared.files.FileCalls;
import org.corelink.shared.files.SecretFile;
import org.corelink.shared.files.SettingsEdit;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.SettingsFile.SettingsEntry;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.files.WatchedFile;
import org.corelink.shared.files.WatchedFile.Content;
import org.corelink.shared.files.WatchedFile.WhileInvalid;

/**
 * The file with the tokens of programs, one per line. It is read at each use, so that a token that is added or removed counts
 * at once. Without the file no token is right. Any thread.
 *
 * <p>A token alone can read. For commands of the manager, a role and a name follow it: {@code TOKEN admin deployment}.
 */
@Impure
public final class TokenFile {
    public static final String NAME = "api-tokens";

    /** The characters of RFC 6750. */
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]{32,512}=*");

    /** So that the audit log needs no quotes. */
    private static final Pattern TOKEN_NAME = Pattern.compile("[A-Za-z0-9._-]{1,40}");

    private static final int MAX_BYTES = 64 * 1024;

    private static final int SECRET_BYTES = 32;
    private static final int ID_LENGTH = 12;

    private final Path path;
    private final WatchedFile<List<Entry>> file;
    private final FileCalls directory;
    private final TokenUses uses;

    public TokenFile(Path path) {
        this.path = path;
        file = new WatchedFile<>(path, WhileInvalid.NOTHING, List.of(), TokenFile::read);
        directory = new FileCalls(path.toAbsolutePath().getParent());
        uses = new TokenUses(path.resolveSibling(path.getFileName() + "-used"));
    }

    /**
     * The rights of a token.
     *
     * @param role what it permits
     * @param name for the audit log; empty if it can only read
     */
    public record Access(Role role, String name) {}

    /** When a token was last sent, and from which IP address. */
    public record LastUse(Instant time, String address) {}

    /**
     * A token without its secret.
     *
     * @param id the start of its SHA-256, which also identifies a token without a name
     * @param line its line number in the file
     */
    public record TokenInfo(String id, int line, Access access, Optional<LastUse> lastUse) {}

    private record Entry(int line, String token, Access access) {}

    public static boolean isName(String name) {
        return TOKEN_NAME.matcher(name).matches();
    }

    public Path path() {
        return path;
    }

    /** The tokens that work now, in the order of the file. */
    public List<TokenInfo> list() {
        return file.read().orElse(List.of()).stream()
                .map(entry ->
                        new TokenInfo(id(entry.token()), entry.line(), entry.access(), uses.of(id(entry.token()))))
                .toList();
    }

    /** Why tokens were ignored when the file was last read. The messages contain no tokens. */
    public List<String> problems() {
        return file.problems();
    }

    /** The same as {@link #find}, and records the use of a valid token. */
    public Optional<Access> use(String token, String address, Instant now) {
        Optional<Access> access = find(token);
        if (access.isPresent() && uses.record(id(token), new LastUse(now, address))) {
            uses.retain(list().stream().map(TokenInfo::id).collect(Collectors.toSet()));
            uses.save();
        }
        return access;
    }

    /** Saves the uses since the last hourly write. */
    public void saveUses() {
        uses.save();
    }

    /**
     * Appends a new token to the file, and returns it.
     *
     * @throws IllegalArgumentException if the name is invalid or taken, or the file is full or unsafe
     * @throws IOException if the file is invalid, or can't be read or written
     */
    public synchronized String create(String name, Role role) throws IOException {
        if (!isName(name)) {
            throw new IllegalArgumentException("the name is invalid");
        }
        if (editable().stream().anyMatch(entry -> entry.access().name().equals(name))) {
            throw new IllegalArgumentException("it already has a token named " + name);
        }
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        String token = HexFormat.of().formatHex(secret);
        byte[] content = SettingsEdit.add(content(), token + " " + role.roleName() + " " + name);
        if (content.length > MAX_BYTES) {
            throw new IllegalArgumentException("it would exceed " + MAX_BYTES + " bytes. Revoke unused tokens first");
        }
        PrivateFile.replace(path, content);
        return token;
    }

    /**
     * Removes all lines with the token that has this ID. Returns false if there is none.
     *
     * @throws IllegalArgumentException if the file is unsafe
     * @throws IOException if the file is invalid, or can't be read or written
     */
    public synchronized boolean revoke(String id) throws IOException {
        if (editable().stream().noneMatch(entry -> id(entry.token()).equals(id))) {
            return false;
        }
        PrivateFile.replace(
                path,
                SettingsEdit.change(
                        content(), line -> id(line.split("\\s+", 2)[0]).equals(id) ? "" : line));
        return true;
    }

    /** Throws if the file is being ignored: rewriting it would make it private again, and so revive tokens that others could read. */
    private List<Entry> editable() throws IOException {
        directory.requireAnswer();
        return Files.notExists(path, LinkOption.NOFOLLOW_LINKS)
                ? List.of()
                : read(path).settings();
    }

    private byte[] content() throws IOException {
        return PrivateFile.read(path, MAX_BYTES).orElse(new byte[0]);
    }

    private static String id(String token) {
        return HexFormat.of().formatHex(hash(token)).substring(0, ID_LENGTH);
    }

    public boolean accepts(String token) {
        return find(token).isPresent();
    }

    /** What the token permits; empty if it is not in the file, or the file has a problem. */
    public Optional<Access> find(String token) {
        Optional<Access> found = Optional.empty();
        // Compares with all, so that the time does not depend on the token.
        for (Entry entry : file.read().orElse(List.of())) {
            if (MessageDigest.isEqual(hash(entry.token()), hash(token))) {
                found = Optional.of(entry.access());
            }
        }
        return found;
    }

    private static Content<List<Entry>> read(Path path) throws IOException {
        SecretFile.requirePrivate(path);
        PrivateFile.requireOwn(path, MAX_BYTES);
        List<Entry> entries = new ArrayList<>();
        for (SettingsEntry entry : SettingsFile.read(path)) {
            String[] words = entry.text().split("\\s+", -1);
            if (!TOKEN.matcher(words[0]).matches()) {
                // Not the text itself: it may be a token with a typing error, and the log has more readers.
                throw entry.fault("a token must have at least 32 characters from A-Z a-z 0-9 . _ ~ + / -. To generate"
                        + " one, run: openssl rand -hex 32");
            }
            entries.add(new Entry(entry.line(), words[0], access(entry, words)));
        }
        return withoutContradictions(entries);
    }

    /** A token with two roles would have that of the wrong line, also after a role was taken from it. */
    private static Content<List<Entry>> withoutContradictions(List<Entry> entries) {
        Map<String, List<Entry>> tokens =
                entries.stream().collect(Collectors.groupingBy(Entry::token, LinkedHashMap::new, Collectors.toList()));
        List<String> problems = new ArrayList<>();
        tokens.values().removeIf(lines -> {
            boolean differ = lines.stream().map(Entry::access).distinct().count() > 1;
            if (differ) {
                problems.add("the token on lines "
                        + lines.stream()
                                .map(line -> String.valueOf(line.line()))
                                .collect(Collectors.joining(" and "))
                        + " is ignored because its role or name differs. Keep only one of these lines");
            }
            return differ;
        });
        return new Content<>(tokens.values().stream().map(List::getFirst).toList(), problems);
    }

    private static Access access(SettingsEntry entry, String... words) throws SettingsException {
        if (words.length == 1) {
            return new Access(Role.VIEWER, "");
        }
        Optional<Role> role = Arrays.stream(Role.values())
                .filter(each -> each.roleName().equals(words[1]))
                .findFirst();
        if (words.length != 3 || role.isEmpty() || !TOKEN_NAME.matcher(words[2]).matches()) {
            throw entry.fault("a token can only be followed by a role (viewer, operator or admin) and a name (letters,"
                    + " digits, dots, hyphens and underscores), such as: TOKEN admin deployment");
        }
        return new Access(role.get(), words[2]);
    }

    private static byte[] hash(String token) {
        return Sha256.of(token.getBytes(StandardCharsets.UTF_8));
    }
}
