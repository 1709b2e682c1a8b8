package org.corelink.host.machine;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.machine.ImageBuild.ImageLabels;
import org.corelink.server.config.Variables;
import org.corelink.shared.JsonObject;

/**
 * What an existing container of {@code corelink start} was created with, in any release.
 *
 * @param values its variables and labels
 */
public record ContainerSettings(Map<String, String> values) {
    /** Labels with the host's paths of {@code --certificate} and {@code --private-key}. The container only has copies. */
    static final String SITE_CERTIFICATE = "org.corelink.certificate";

    static final String SITE_KEY = "org.corelink.private-key";

    /** Reads an element of the output of {@code docker container inspect}. */
    static ContainerSettings of(JsonObject container) {
        JsonObject config = container.object("Config");
        Map<String, String> values = new HashMap<>();
        for (String variable : config.list("Env", String.class)) {
            String[] parts = variable.split("=", 2);
            if (parts.length == 2) {
                values.put(parts[0], parts[1]);
            }
        }
        config.object("Labels").fields().forEach((name, value) -> values.put(name, value.toString()));
        return new ContainerSettings(Map.copyOf(values));
    }

    public Optional<String> hostName() {
        return Optional.ofNullable(values.get("CORELINK_HOSTNAME"));
    }

    /** Empty for a release's image, which wasn't built here. */
    public Optional<String> baseImage() {
        return Optional.ofNullable(values.get(ImageLabels.BASE))
                .filter(_ -> !ImageLabels.RELEASE.equals(values.get(ImageLabels.CONTENT)));
    }

    /** The proxy variables, as {@code NAME=value}. They can contain a password. */
    public List<String> proxies() {
        return ContainerSpec.PROXIES.stream()
                .filter(values::containsKey)
                .map(name -> name + "=" + values.get(name))
                .toList();
    }

    /** The server's options. The site's certificate is the original, which may have been renewed, or else the copy in {@code certificates}. */
    public Variables variables(Path certificates, Predicate<Path> isReadable) {
        boolean hasOriginals = Stream.of(SITE_CERTIFICATE, SITE_KEY)
                .map(values::get)
                .allMatch(file -> file != null && isReadable.test(Path.of(file)));
        Map<String, String> variables = new HashMap<>(values);
        variables.replace(
                "CORELINK_SITE_CERTIFICATE",
                hasOriginals
                        ? values.get(SITE_CERTIFICATE)
                        : certificates
                                .resolve(CertificateStore.SITE_CERTIFICATE)
                                .toString());
        variables.replace(
                "CORELINK_SITE_KEY",
                hasOriginals
                        ? values.get(SITE_KEY)
                        : certificates.resolve(CertificateStore.SITE_KEY).toString());
        return new Variables(variables);
    }
}
