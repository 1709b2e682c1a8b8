package org.corelink.feature.site;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.corelink.feature.site.SiteStatus.Failure;
import org.corelink.shared.Impure;
import org.corelink.shared.PrintableText;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.files.FileErrors;
import org.corelink.shared.files.SecretFile;
import org.corelink.shared.files.SettingsFile;
import org.corelink.shared.files.SettingsFile.SettingsEntry;
import org.corelink.shared.tls.CaTrust;
import org.corelink.shared.tls.TrustedServers;

/**
 * Requests the summary of a console. It follows no redirects, so that the token only reaches the consoles in the file. CA and token
 * are read for each request, so that they can be replaced.
 *
 * @param data folder with the file of sites, which the names of other files are relative to
 */
@Impure
record SiteClient(Path data) {
    /** Time for the whole answer of a console. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final int MOST_BYTES = 16 * 1024;
    private static final int MAX_CA_BYTES = 64 * 1024;
    private static final int LONGEST_REASON = 200;
    private static final Pattern FINGERPRINT = Pattern.compile("([0-9A-Fa-f]{2}:?){31}[0-9A-Fa-f]{2}");

    /** A console has not sent its summary. */
    static final class SiteException extends Exception {
        private static final long serialVersionUID = 1L;

        private final boolean isSilent;

        SiteException(boolean isSilent, String reason) {
            super(PrintableText.clean(reason, LONGEST_REASON));
            this.isSilent = isSilent;
        }

        Failure failure() {
            return new Failure(isSilent, String.valueOf(getMessage()));
        }
    }

    /** Requests the summary. Blocks for at most {@link #TIMEOUT} after the name of the console was looked up. */
    SiteSummary request(Site site, URI console) throws SiteException, InterruptedException {
        HttpRequest request;
        SSLContext tls;
        try {
            tls = trust(site.ca());
            request = HttpRequest.newBuilder(console.resolve("api/v1/summary"))
                    .header("Authorization", "Bearer " + token(site))
                    .build();
        } catch (NoSuchFileException e) {
            throw new SiteException(false, e.getFile() + " doesn't exist");
        } catch (IOException e) {
            throw new SiteException(false, FileErrors.describe(e));
        }
        try {
            return summary(send(request, tls, site.ca(), System.nanoTime() + TIMEOUT.toNanos()));
        } catch (TimeoutException e) {
            throw new SiteException(true, console.getAuthority() + " didn't respond within 5 s");
        } catch (ExecutionException | IOException | GeneralSecurityException e) {
            throw failure(console.getAuthority(), e);
        }
    }

    /** A handshake has room for only a few versions of the CA certificate. Another one is downloaded first, without the token. */
    private static HttpResponse<byte[]> send(HttpRequest request, SSLContext tls, String ca, long deadlineNanos)
            throws ExecutionException, TimeoutException, InterruptedException, IOException, GeneralSecurityException {
        try {
            return exchange(request, tls, MOST_BYTES, deadlineNanos);
        } catch (ExecutionException e) {
            if (causes(e).stream().noneMatch(TrustedServers.UnknownFingerprintException.class::isInstance)) {
                throw e;
            }
            HttpRequest download = HttpRequest.newBuilder(request.uri().resolve("../../ca.pem?sha256=" + ca))
                    .build();
            byte[] pem = exchange(download, CaTrust.any(), MAX_CA_BYTES, deadlineNanos)
                    .body();
            return exchange(
                    request, TrustedServers.ofDownload(pem, ca).orElseThrow(() -> e), MOST_BYTES, deadlineNanos);
        }
    }

    private static HttpResponse<byte[]> exchange(HttpRequest request, SSLContext tls, int maxBytes, long deadlineNanos)
            throws ExecutionException, TimeoutException, InterruptedException {
        HttpClient client = HttpClient.newBuilder()
                .sslContext(tls)
                .followRedirects(HttpClient.Redirect.NEVER)
                .build();
        try {
            return client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), maxBytes))
                    .get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } finally {
            client.shutdownNow();
        }
    }

    private static List<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList();
    }

    private SSLContext trust(String ca) throws IOException {
        return FINGERPRINT.matcher(ca).matches()
                ? TrustedServers.ofFingerprint(ca)
                : TrustedServers.of(data.resolve(ca));
    }

    private String token(Site site) throws IOException {
        Path file = data.resolve(site.token().isPresent() ? Sites.FILE : site.tokenFile());
        SecretFile.requirePrivate(file);
        if (site.token().isPresent()) {
            return site.token().get();
        }
        List<String> lines =
                SettingsFile.read(file).stream().map(SettingsEntry::text).toList();
        if (lines.isEmpty()
                || !lines.stream().allMatch(line -> SiteFile.TOKEN.matcher(line).matches())) {
            throw new IOException(file + " must contain one valid token, and otherwise only comments");
        }
        return lines.getFirst();
    }

    private static SiteSummary summary(HttpResponse<byte[]> response) throws SiteException {
        String console = response.uri().getAuthority();
        return switch (response.statusCode()) {
            case 200 -> {
                try {
                    yield SiteSummary.parse(response.body());
                } catch (IllegalArgumentException e) {
                    throw new SiteException(false, console + " didn't return a site summary. Is it a CoreLink server?");
                }
            }
            case 401 -> throw new SiteException(false, console + " rejected the token");
            case 404 ->
                throw new SiteException(false, console + " doesn't support site summaries. Upgrade CoreLink there");
            default -> throw new SiteException(false, console + " responded with HTTP " + response.statusCode());
        };
    }

    private static SiteException failure(String console, Throwable failure) {
        List<Throwable> causes = causes(failure);
        for (Throwable cause : causes) {
            switch (cause) {
                case UnresolvedAddressException _ -> {
                    return new SiteException(true, "can't resolve " + console);
                }
                case CertificateException certificate -> {
                    return new SiteException(
                            false,
                            "the certificate of " + console + " doesn't match the CA or the host name: "
                                    + ErrorText.of(certificate));
                }
                default -> {}
            }
        }
        if (causes.stream().anyMatch(ConnectException.class::isInstance)) {
            return new SiteException(true, "can't connect to " + console);
        }
        return new SiteException(false, console + ": " + ErrorText.of(causes.getLast()));
    }
}
