package org.corelink.shared.tls;

import java.nio.file.Path;
import java.util.List;
import org.corelink.shared.text.ShellWord;

/** How to install the CA certificate on each platform. The web UI and {@code corelink get-ca} both show these steps. */
public enum CaInstallSteps {
    DEBIAN("Debian, Ubuntu"),
    FEDORA("Fedora, RHEL"),
    CHROME_LINUX("Chrome on Linux"),
    FIREFOX("Firefox"),
    MACOS("macOS"),
    WINDOWS("Windows"),
    IOS("iPhone, iPad"),
    ANDROID("Android"),
    CHROME_OS("ChromeOS");

    private static final String DEBIAN_FILE = "/usr/local/share/ca-certificates/corelink.crt";

    private final String title;

    CaInstallSteps(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    /** The platforms that fit a User-Agent header; none if it's unknown. */
    public static List<CaInstallSteps> forUserAgent(String agent) {
        // Order matters: iOS also says "Mac OS X", and Android "Linux". Only on desktops does Firefox have its own
        // import.
        if (agent.contains("iPhone") || agent.contains("iPad")) {
            return List.of(IOS);
        }
        if (agent.contains("Android")) {
            return List.of(ANDROID);
        }
        if (agent.contains("Firefox/")) {
            return List.of(FIREFOX);
        }
        if (agent.contains("CrOS")) {
            return List.of(CHROME_OS);
        }
        if (agent.contains("Windows")) {
            return List.of(WINDOWS);
        }
        if (agent.contains("Macintosh")) {
            return List.of(MACOS);
        }
        if (agent.contains("Linux")) {
            return agent.contains("Chrome/") ? List.of(CHROME_LINUX) : List.of(DEBIAN, FEDORA);
        }
        return List.of();
    }

    /** The command lines that install the file; none if it takes clicks instead. On macOS and Windows, it's in the current directory. */
    public List<String> commands(Path file) {
        String path = ShellWord.of(file);
        String name = ShellWord.of(file.getFileName());
        return switch (this) {
            case DEBIAN ->
                List.of(
                        // Only root can read the service's file, and on NFS only its user one in a home.
                        file.startsWith("/var")
                                ? "sudo cp " + path + " " + DEBIAN_FILE
                                : "sudo tee " + DEBIAN_FILE + " <" + path + " >/dev/null",
                        "sudo chmod 644 " + DEBIAN_FILE,
                        "sudo update-ca-certificates");
            case FEDORA -> List.of("sudo trust anchor " + path);
            case CHROME_LINUX ->
                List.of(
                        "d=~/.pki/nssdb; [ -d $d ] || d=${XDG_DATA_HOME:-~/.local/share}/pki/nssdb",
                        "mkdir -p $d; certutil -d sql:$d -A -t C,, -n CoreLink -i " + path);
            case MACOS ->
                List.of(
                        "sudo security add-trusted-cert -d -r trustRoot \\",
                        "  -k /Library/Keychains/System.keychain " + name);
            case WINDOWS -> List.of("certutil -addstore Root " + name);
            case FIREFOX, IOS, ANDROID, CHROME_OS -> List.of();
        };
    }

    /** What to click, or what the commands need. */
    public List<String> instructions() {
        return switch (this) {
            case DEBIAN, FEDORA, MACOS -> List.of();
            case CHROME_LINUX -> List.of("certutil is in the package libnss3-tools or nss-tools.");
            case WINDOWS -> List.of("Run the terminal as administrator.");
            case FIREFOX ->
                List.of(
                        "Open Settings > Privacy & Security > View Certificates > Authorities.",
                        "Click Import, choose the file, and trust it to identify websites.");
            case IOS ->
                List.of(
                        "Open the file in Safari or Files.",
                        "Install it under Settings > General > VPN & Device Management.",
                        "Turn it on under Settings > General > About > Certificate Trust Settings.");
            case ANDROID ->
                List.of("Open Settings and search for \"CA certificate\".", "Tap Install anyway, and choose the file.");
            case CHROME_OS ->
                List.of(
                        "Open chrome://certificate-manager.",
                        "Under Local certificates > Installed by you, import the file as trusted.");
        };
    }
}
