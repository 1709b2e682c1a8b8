package org.corelink.host.cli;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.corelink.gossip.Format;
import org.corelink.gossip.GossipConfig;
import org.corelink.gossip.MulticastCheck;
import org.corelink.gossip.MulticastCheck.Sender;
import org.corelink.host.certificates.CertificateAuthority;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.FileOwners;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.HostNames.Attachment;
import org.corelink.host.machine.FixedFacts;
import org.corelink.host.machine.HostFacts;
import org.corelink.host.machine.HostFacts.InvokingUser;
import org.corelink.host.machine.HostFacts.ProcessFacts;
import org.corelink.host.machine.Prerequisites.Requirements;
import org.corelink.host.terminal.ConsoleClient;
import org.corelink.node.exec.ProgramRunner;

/** A node called alpha with one address; its user's home is a folder of the test, its console always answers. */
record FixedHost(Path home, boolean root, Optional<Path> application, HostFacts facts, ConsoleClient client)
        implements Host {
    FixedHost(Path home, boolean root, Optional<Path> application) {
        this(home, root, application, FixedFacts.GOOD);
    }

    FixedHost(Path home, boolean root, Optional<Path> application, HostFacts facts) {
        this(home, root, application, facts, new FixedConsole());
    }

    /** Creates the directories that an image is built from. */
    static void createApplication(Path application) throws IOException {
        for (String part : List.of("docker", "bin", "lib", "war", "runtime")) {
            Files.createDirectories(application.resolve(part));
        }
    }

    @Override
    public String command() {
        return "./corelink";
    }

    @Override
    public boolean isJetson() {
        return Files.exists(home.resolve("etc/nv_tegra_release"));
    }

    @Override
    public OptionalInt nvidiaMajor() {
        return OptionalInt.of(195);
    }

    @Override
    public Path systemConfig() {
        return home.resolve("etc/corelink.conf");
    }

    @Override
    public List<String> interfaces() {
        return List.of("eth0", "eth1", "lo");
    }

    /** Its LAN is private, but eth1 leads to the internet. */
    @Override
    public List<String> interfacesInsteadOfLan(GossipConfig config) {
        return config.interfaces().equals(List.of("lo")) ? List.of("eth1 (198.51.100.7)") : List.of();
    }

    @Override
    public MulticastCheck multicasts(GossipConfig config, Duration time) {
        return new MulticastCheck(
                List.of("eth0 (10.1.2.3)"),
                List.of(),
                List.of(new Sender(InetAddress.ofLiteral("10.1.2.9"), Optional.of(Format.OPEN), false, true)));
    }

    @Override
    public ProcessFacts process() {
        return new ProcessFacts(new InvokingUser("anna", home, false), root, root, 1_024, true);
    }

    @Override
    public List<Path> dataFolders() {
        return List.of(home.resolve("anna/.corelink"));
    }

    /** Only bert has another home. */
    @Override
    public Optional<Path> homeOf(String account) {
        return Optional.of(home.resolve("bert")).filter(_ -> account.equals("bert"));
    }

    /** The disk of a folder called unmounted is missing. */
    @Override
    public Optional<Path> missingFileSystem(Path path) {
        return Optional.of(home.resolve("unmounted")).filter(path::startsWith);
    }

    @Override
    public HostFacts facts(Requirements wanted, ProgramRunner runner) {
        return facts;
    }

    @Override
    public HostNames names(GlobalOptions options) {
        String name = options.hostName() != null ? options.hostName() : "alpha";
        return new HostNames(name, null, options.domain(), attachments());
    }

    @Override
    public HostNames localNames(GlobalOptions options) {
        return names(options);
    }

    @Override
    public List<Attachment> attachments() {
        return List.of(new Attachment(InetAddress.ofLiteral("10.1.2.3"), 24));
    }

    @Override
    public List<Attachment> reachableAttachments() {
        return attachments();
    }

    @Override
    public CertificateStore store(Path folder) {
        return new CertificateStore(
                folder, new CertificateAuthority(new SecureRandom()), clock(), FileOwners.OF_PROCESS);
    }

    @Override
    public int ownerOf(Path file) {
        return root ? 0 : 1_000;
    }

    @Override
    public InstantSource clock() {
        return InstantSource.fixed(Instant.parse("2026-11-23T07:00:00Z"));
    }

    @Override
    public ConsoleClient console(int port, Path caCertificate) {
        return client;
    }

    @Override
    public ConsoleClient anyConsole(int port) {
        return client;
    }

    @Override
    public Optional<String> portUser(int port) {
        return Optional.ofNullable(facts.network().httpsOwner());
    }

    @Override
    public boolean isServed(int port, Path caCertificate) {
        return true;
    }
}
