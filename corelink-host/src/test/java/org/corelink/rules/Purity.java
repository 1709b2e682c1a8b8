package org.corelink.rules;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import jakarta.inject.Named;
import java.util.List;
import java.util.Set;
import org.corelink.shared.Impure;

/**
 * Which classes are pure, that is, computed from their arguments alone, and what that forbids.
 *
 * <p>Every class is pure unless it is {@link Impure}, a bean of a page, or in an exempt package.
 */
final class Purity {
    /** Packages whose classes do input and output without the annotation. Every other package, and so every new one, follows the rule. */
    private static final Set<String> EXEMPT_PACKAGES = Set.of(
            "org.corelink.gossip.identity",
            "org.corelink.gossip.net",
            "org.corelink.host",
            "org.corelink.host.cli",
            "org.corelink.node.linux",
            "org.corelink.node.machine",
            "org.corelink.server",
            "org.corelink.server.gossip",
            "org.corelink.server.signin",
            "org.corelink.server.tomcat");

    /** What pure classes do without. */
    static final List<Ban> BANS = List.of(
            Ban.of(
                    "no clock",
                    "java\\.time\\.(Clock|InstantSource)",
                    "java\\.time\\..*#now\\(.*|java\\.lang\\.System#(currentTimeMillis|nanoTime)\\(.*"
                            + "|java\\.util\\.Date#<init>\\(\\)|java\\.util\\.Calendar#getInstance\\(.*"),
            Ban.of(
                    "no socket and no name server",
                    "java\\.net\\.(\\w*Socket\\w*(?<!InetSocketAddress)|NetworkInterface|\\w*URL(?!Encoder|Decoder)\\w*)"
                        + "|java\\.net\\.http\\..*|javax\\.net\\..*|java\\.nio\\.channels\\.(?!File).*",
                    "java\\.net\\.Inet\\w*#(getByName|getAllByName|getLocalHost|getCanonicalHostName|getHostName"
                            + "|isReachable|<init>\\(java\\.lang\\.String).*"),
            Ban.of(
                    "no file",
                    "java\\.io\\.(File\\w*|RandomAccessFile|Console)"
                            + "|java\\.nio\\.file\\.(Files|FileSystems?|WatchService|DirectoryStream)"
                            + "|java\\.nio\\.channels\\.File\\w*",
                    "java\\.nio\\.file\\.Path#(toRealPath|toFile|register)\\(.*"),
            Ban.ofTypes(
                    "no thread and no executor",
                    "java\\.lang\\.(Thread\\w*|Runtime|Process\\w*)|java\\.util\\.Timer\\w*"
                            + "|java\\.util\\.concurrent\\.(?!TimeUnit$).*"),
            Ban.of(
                    "no unseeded random",
                    "java\\.util\\.concurrent\\.ThreadLocalRandom",
                    "java\\.util\\.(Random|SplittableRandom)#<init>\\(\\)|java\\.lang\\.Math#random\\(\\)"
                        + "|java\\.util\\.UUID#randomUUID\\(\\)|java\\.util\\.Collections#shuffle\\(java\\.util\\.List\\)"
                        + "|java\\.util\\.random\\.RandomGenerator#(of|getDefault)\\(.*"
                        + "|java\\.security\\.SecureRandom#(<init>|getInstance\\w*)\\(.*"),
            Ban.ofTypes("no Jakarta EE", "jakarta\\..*"),
            Ban.ofTypes("no Commons Exec", "org\\.apache\\.commons\\.exec\\..*"));

    private Purity() {}

    /** Whether a class has to be pure. */
    static DescribedPredicate<JavaClass> pureClasses() {
        return DescribedPredicate.describe("are pure", subject -> {
            return !EXEMPT_PACKAGES.contains(subject.getPackageName().replaceAll("\\.planted$", ""))
                    && !outermost(subject).isAnnotatedWith(Impure.class)
                    && !subject.isAnnotatedWith(Named.class);
        });
    }

    private static JavaClass outermost(JavaClass subject) {
        return subject.getEnclosingClass().map(Purity::outermost).orElse(subject);
    }
}
