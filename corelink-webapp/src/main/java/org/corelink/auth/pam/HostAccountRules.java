package org.corelink.auth.pam;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.shared.Impure;
import org.corelink.shared.RegularFile;

/** Makes the host's shared PAM account rules, such as SSSD's or pam_access, available next to CoreLink's built-in service. */
@Impure
final class HostAccountRules {
    /**
     * Active Directory and FreeIPA deny services that they don't know. So the rules run under these names, and an account must pass under
     * one of them. The host's own files for these services aren't used: pam_slurm_adopt would move CoreLink into a job.
     */
    private static final List<String> SERVICES = List.of("login", "sshd");

    private static final Path HOST = Path.of("/etc/pam.d");
    private static final int MAX_BYTES = 1 << 20;

    /** In the account step, these modules reset the number of failed logins. */
    private static final Pattern FAILURE_COUNTER = Pattern.compile("\\bpam_(?:faillock|tally2?)\\.so\\b");

    private static final Pattern RELATIVE_INCLUDE = Pattern.compile("\\b(?:include|substack)[ \\t]++(?=\\w)");

    private HostAccountRules() {}

    /** Writes the current rules to {@code directory}, and returns the names of their services; empty if the host has none. */
    static synchronized List<String> writeTo(Path directory) throws IOException {
        Optional<Path> source = Stream.of("common-account", "system-auth")
                .map(HOST::resolve)
                .filter(Files::exists)
                .findFirst();
        // CoreLink's container sees the host's files under /host, but doesn't have its modules.
        if (source.isEmpty() || HOST.toRealPath().startsWith("/host")) {
            return List.of();
        }
        byte[] rules = adapt(new String(RegularFile.read(source.get(), MAX_BYTES), StandardCharsets.ISO_8859_1))
                .getBytes(StandardCharsets.ISO_8859_1);
        for (String service : SERVICES) {
            Path file = directory.resolve(service);
            if (!Files.exists(file) || !Arrays.equals(RegularFile.read(file, MAX_BYTES), rules)) {
                Path next = Files.write(RegularFile.requireOrMissing(directory.resolve("next")), rules);
                Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            }
        }
        return SERVICES;
    }

    /** Lines are replaced rather than removed, because rules such as {@code success=1} count them. */
    private static String adapt(String rules) {
        return RELATIVE_INCLUDE
                .matcher(FAILURE_COUNTER.matcher(rules).replaceAll("pam_permit.so"))
                .replaceAll("$0" + HOST + "/");
    }
}
