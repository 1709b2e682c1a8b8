package org.corelink.ui.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.corelink.shared.EnumWords;
import org.corelink.shared.tls.CaInstallSteps;

/** The steps that install the CA certificate: first those for the visitor's OS and browser. */
@Named
@RequestScoped
public class CertificateSteps {
    /** The name that the download gets. */
    private static final Path FILE = Path.of("corelink-ca.pem");

    private final List<CaInstallSteps> detected;

    @Inject
    public CertificateSteps(HttpServletRequest request) {
        detected = CaInstallSteps.forUserAgent(Objects.requireNonNullElse(request.getHeader("User-Agent"), ""));
    }

    /** The visitor's platform; empty if it's unknown. */
    public List<PlatformSteps> getDetected() {
        return detected.stream().map(PlatformSteps::of).toList();
    }

    public List<PlatformSteps> getOthers() {
        return Arrays.stream(CaInstallSteps.values())
                .filter(platform -> !detected.contains(platform))
                .map(PlatformSteps::of)
                .toList();
    }

    /**
     * The steps for one platform.
     *
     * @param commands one per line; empty if there are none
     */
    public record PlatformSteps(String id, String title, String commands, List<String> instructions) {
        static PlatformSteps of(CaInstallSteps platform) {
            return new PlatformSteps(
                    EnumWords.of(platform),
                    platform.title(),
                    String.join("\n", platform.commands(FILE)),
                    platform.instructions());
        }
    }
}
