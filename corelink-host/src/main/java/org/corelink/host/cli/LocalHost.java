package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.corelink.auth.pam.PamCommand.ClassPathEntry;
import org.corelink.gossip.GossipConfig;
import org.corelink.gossip.MulticastCheck;
import org.corelink.gossip.net.MulticastListener;
import org.corelink.gossip.net.NetworkInterfaces;
import org.corelink.host.certificates.CertificateAuthority;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.FileOwners;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.machine.ContainerSpec;
import org.corelink.host.machine.HostFacts;
import org.corelink.host.machine.HostFacts.InvokingUser;
import org.corelink.host.machine.HostFacts.ProcessFacts;
import org.corelink.host.machine.HostProbe;
import org.corelink.host.machine.HostSurvey;
import org.corelink.host.machine.Prerequisites.Requirements;
import org.corelink.host.terminal.ConsoleClient;
import org.corelink.host.terminal.HttpsConsoleClient;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.node.linux.ProcFiles;
import org.corelink.shared.text.ShellWord;
import org.jspecify.annotations.Nullable;

/** The host of this process. */
public final class LocalHost extends HostProbe implements Host {
    public LocalHost() {
        super(System.getenv());
    }

    /** The launcher sets this property. */
    @Override
    public String command() {
        return ShellWord.of(System.getProperty("corelink.command", "corelink"));
    }

    /** NVIDIA's Container Toolkit looks at the same files. */
    @Override
    public boolean isJetson() {
        return Files.exists(Path.of("/etc/nv_tegra_release"))
                || ProcFiles.read(Path.of("/sys/devices/soc0/family"))
                        .regionMatches(true, 0, "tegra", 0, "tegra".length());
    }

    @Override
    public OptionalInt nvidiaMajor() {
        try {
            long device = (Long) Files.getAttribute(Path.of("/dev/nvidiactl"), "unix:rdev");
            return device == 0 ? OptionalInt.empty() : OptionalInt.of((int) (device >> 8) & 0xfff);
        } catch (IOException e) {
            return OptionalInt.empty();
        }
    }

    @Override
    public Path systemConfig() {
        return Path.of("/etc/corelink.conf");
    }

    @Override
    public List<String> interfacesInsteadOfLan(GossipConfig config) throws IOException {
        return NetworkInterfaces.insteadOfLan(config);
    }

    @Override
    public MulticastCheck multicasts(GossipConfig config, Duration time) throws IOException {
        return MulticastListener.listen(config, time);
    }

    @Override
    public HostFacts facts(Requirements requirements, ProgramRunner runner) throws InterruptedException {
        return new HostSurvey(this, runner).facts(requirements, ContainerSpec.NAME);
    }

    /** The jar of this class is in the folder {@code lib} of the application. */
    @Override
    public Optional<Path> application() {
        Path folder = ClassPathEntry.of(LocalHost.class).resolveSibling("..").normalize();
        return Optional.of(folder).filter(image -> Files.isDirectory(image.resolve("war/WEB-INF")));
    }

    @Override
    public HostNames names(GlobalOptions options) throws IOException {
        return names(options, qualifiedName());
    }

    @Override
    public HostNames localNames(GlobalOptions options) throws IOException {
        return names(options, null);
    }

    private HostNames names(GlobalOptions options, @Nullable String qualifiedName) throws IOException {
        String name = options.hostName() != null ? options.hostName() : hostName();
        return new HostNames(name, qualifiedName, options.domain(), attachments(), hostId(), options.otherNodes());
    }

    @Override
    public CertificateStore store(Path folder) throws IOException {
        return new CertificateStore(folder, new CertificateAuthority(new SecureRandom()), clock(), owners(folder));
    }

    private FileOwners owners(Path folder) throws IOException {
        ProcessFacts process = process();
        if (!process.root()) {
            return FileOwners.OF_PROCESS;
        }
        UserPrincipalLookupService users = folder.getFileSystem().getUserPrincipalLookupService();
        InvokingUser user = process.user();
        return FileOwners.ofRoot(
                folder,
                user.sudo() ? users.lookupPrincipalByName(user.name()) : null,
                users.lookupPrincipalByName(Integer.toString(ContainerSpec.UNUSED_ID)));
    }

    @Override
    public int ownerOf(Path file) throws IOException {
        return (Integer) Files.getAttribute(file, "unix:uid");
    }

    @Override
    public InstantSource clock() {
        return InstantSource.system();
    }

    @Override
    public ConsoleClient console(int port, Path caCertificate) throws IOException {
        return HttpsConsoleClient.of(port, caCertificate);
    }

    @Override
    public ConsoleClient anyConsole(int port) {
        return HttpsConsoleClient.ofAny(port);
    }

    @Override
    public boolean isServed(int port, Path caCertificate) {
        return HttpsConsoleClient.isServed(port, caCertificate);
    }
}
