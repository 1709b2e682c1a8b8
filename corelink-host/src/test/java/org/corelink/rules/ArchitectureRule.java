package org.corelink.rules;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One rule about the classes of all modules.
 *
 * @param rule the rule
 * @param breach simple name of the class, planted among the tests, that breaks it
 */
record ArchitectureRule(ArchRule rule, String breach) {
    private static final Pattern VAGUE =
            Pattern.compile("(^|.*[a-z0-9])(Manager|Impl|Utils?|Helpers?|Common)([A-Z0-9$].*|$)");
    private static final Pattern VAGUE_PACKAGE = Pattern.compile(".*\\.(impl|utils?|helpers?|common|misc)(\\..*|$)");

    /**
     * Only Tomcat and Atmosphere start some, for requests and pages. A task that waits for a file would block the carrier of all
     * others, so {@code BlockingThreads} runs them.
     */
    private static final Ban NO_VIRTUAL_THREAD = Ban.of(
            "no virtual thread",
            "java\\.lang\\.Thread\\$Builder\\$OfVirtual",
            "java\\.lang\\.Thread#startVirtualThread\\(.*"
                    + "|java\\.util\\.concurrent\\.Executors#newVirtualThreadPerTaskExecutor\\(.*");

    /** These calls block on a named pipe, and most of them have no size limit. {@code RegularFile} checks first. */
    private static final Ban NO_UNCHECKED_READ = Ban.of(
            "no unchecked read of a file",
            "java\\.io\\.(FileInputStream|FileReader)",
            "java\\.nio\\.file\\.Files#(readString|readAllBytes|readAllLines|lines|newInputStream|newBufferedReader)\\(.*");

    /** {@code DeviceFiles} holds GPU devices open without reading them. */
    private static final String MAY_OPEN_ANY_FILE =
            "org\\.corelink\\.(shared\\.RegularFile|node\\.gpu\\.nvml\\.DeviceFiles)";

    /** Features use the parsers in {@code node.linux}, so that no file gets a second one. */
    private static final Ban NO_KERNEL_FILES = Ban.of(
            "no file in /proc or /sys",
            "org\\.corelink\\.node\\.linux\\.ProcFiles",
            "org\\.corelink\\.node\\.linux\\.LinuxProcess#directory\\(.*");

    private static final String[] FEATURES = {"org.corelink.job..", "org.corelink.feature.."};

    private static final Pattern KERNEL_PATH = Pattern.compile("/?(?:proc|sys)(?:/.*)?");

    /** All of them. */
    static List<ArchitectureRule> all() {
        List<ArchitectureRule> rules = new ArrayList<>(homes());
        List<String> breaches = List.of(
                "ClockReader",
                "SocketOpener",
                "FileReader",
                "ThreadStarter",
                "UnseededDice",
                "ServletUser",
                "CommandRunner");
        for (int i = 0; i < Purity.BANS.size(); i++) {
            Ban ban = Purity.BANS.get(i);
            rules.add(new ArchitectureRule(
                    classes().that(Purity.pureClasses()).should(ban.asCondition()), breaches.get(i)));
        }
        rules.add(new ArchitectureRule(classes().should(Line.knowOnlyWhatStandsLeftOfThem()), "RightLooker"));
        rules.add(new ArchitectureRule(classes().should(Line.knowOnlyWhatStandsLeftOfThem()), "NowhereOnTheLine"));
        rules.add(new ArchitectureRule(classes().should(FeatureUse.onlyAsListed()), "SiteReader"));
        rules.add(new ArchitectureRule(
                classes().that().resideInAnyPackage(FEATURES).should(NO_KERNEL_FILES.asCondition()),
                "KernelFileReader"));
        rules.add(new ArchitectureRule(
                classes().that().resideInAnyPackage(FEATURES).should(nameNoKernelPath()), "KernelPathNamer"));
        rules.add(new ArchitectureRule(pamAloneKnowsAccounts(), "AccountInventor"));
        rules.add(new ArchitectureRule(buildAloneRehearses(), "RehearsalUser"));
        rules.add(new ArchitectureRule(classes().should(NO_VIRTUAL_THREAD.asCondition()), "VirtualThreadStarter"));
        rules.add(new ArchitectureRule(
                classes().that().haveNameNotMatching(MAY_OPEN_ANY_FILE).should(NO_UNCHECKED_READ.asCondition()),
                "UnboundedReader"));
        rules.add(new ArchitectureRule(classes().should(PossessiveGroups.only()), "GroupRepeater"));
        rules.add(new ArchitectureRule(classes().should(LinearPatterns.only()), "TextRepeater"));
        rules.add(new ArchitectureRule(classes().should(haveTellingNames()), "NodeManager"));
        rules.add(new ArchitectureRule(classes().should(haveTellingNames()), "Sundry"));
        return rules;
    }

    /** Each external API has a single home. */
    private static List<ArchitectureRule> homes() {
        return List.of(
                home(
                        "FacesUser",
                        "jakarta.faces.context.FacesContext",
                        "org.corelink.ui.page..",
                        "org.corelink.job.page",
                        "org.corelink.feature.."),
                home(
                        "PageBean",
                        "jakarta.(inject|enterprise).*",
                        "org.corelink.ui.page..",
                        "org.corelink.job.page",
                        "org.corelink.job.kill",
                        "org.corelink.job.reservation",
                        "org.corelink.server",
                        "org.corelink.feature.."),
                home(
                        "CatalinaUser",
                        "org.apache.(catalina|coyote|tomcat).*",
                        "org.corelink.auth",
                        "org.corelink.shared.tls",
                        "org.corelink.server",
                        "org.corelink.server.tomcat",
                        "org.corelink.server.signin"),
                home("CertificateMaker", "org.bouncycastle.*", "org.corelink.host.certificates.."),
                home("PasswordAsker", "org.jvnet.libpam.*", "org.corelink.auth.pam.."),
                home(
                        "ChannelOpener",
                        "java.nio.channels.DatagramChannel|java.net.MulticastSocket",
                        "org.corelink.gossip.net.."),
                home(
                        "ProcessStarter",
                        "java.lang.ProcessBuilder|org.apache.commons.exec.*",
                        "org.corelink.node.exec",
                        "org.corelink.auth.pam.."));
    }

    private static ArchitectureRule home(String breach, String types, String... packages) {
        ArchRule rule = noClasses()
                .that()
                .resideOutsideOfPackages(packages)
                .should()
                .dependOnClassesThat()
                .haveNameMatching(types);
        return new ArchitectureRule(rule, breach);
    }

    /** Only PAM grants access, except for the account of a rehearsal. */
    private static ArchRule pamAloneKnowsAccounts() {
        return noClasses()
                .that()
                .resideOutsideOfPackage("org.corelink.auth.pam")
                .and()
                .doNotHaveFullyQualifiedName("org.corelink.server.OneAccount")
                .should()
                .callConstructorWhere(target(owner(name("org.corelink.auth.pam.AccountCheck$PamAnswer$Granted"))));
    }

    private static ArchRule buildAloneRehearses() {
        return noClasses()
                .that()
                .haveNameNotMatching("org\\.corelink\\.(host\\.RehearsalMain|server\\.(Rehearsal|OneAccount))(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("org\\.corelink\\.(host\\.RehearsalMain|server\\.(Rehearsal|OneAccount))");
    }

    private static ArchCondition<JavaClass> haveTellingNames() {
        return new ArchCondition<>("have names that tell what they are") {
            @Override
            public void check(JavaClass subject, ConditionEvents events) {
                if (VAGUE.matcher(subject.getSimpleName()).matches()
                        || VAGUE_PACKAGE.matcher(subject.getPackageName()).matches()) {
                    events.add(SimpleConditionEvent.violated(subject, subject.getFullName() + " has a vague name"));
                }
            }
        };
    }

    @Override
    public String toString() {
        return breach + " breaks: " + rule.getDescription();
    }

    private static ArchCondition<JavaClass> nameNoKernelPath() {
        return new ArchCondition<>("name no path in /proc or /sys") {
            @Override
            public void check(JavaClass subject, ConditionEvents events) {
                PossessiveGroups.texts(subject)
                        .filter(KERNEL_PATH.asMatchPredicate())
                        .forEach(text -> events.add(
                                SimpleConditionEvent.violated(subject, subject.getFullName() + " names " + text)));
            }
        };
    }
}
