package org.corelink.rules;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Set;

/** Which features use other features. {@link Line} keeps the rest of the console from using any. */
final class FeatureUse {
    /** Pairs such as {@code "alert usage"}: the first uses the second. */
    private static final Set<String> LISTED = Set.of("alert usage", "find manual", "terminal alert", "terminal event");

    private static final String FEATURES = "org.corelink.feature.";

    private FeatureUse() {}

    static ArchCondition<JavaClass> onlyAsListed() {
        return new ArchCondition<>("use another feature only if FeatureUse lists the pair") {
            @Override
            public void check(JavaClass subject, ConditionEvents events) {
                subject.getDirectDependenciesFromSelf().stream()
                        .filter(dependency -> !isAllowed(subject, dependency.getTargetClass()))
                        .forEach(dependency ->
                                events.add(SimpleConditionEvent.violated(subject, dependency.getDescription())));
            }
        };
    }

    private static boolean isAllowed(JavaClass user, JavaClass used) {
        String first = featureOf(user);
        String second = featureOf(used);
        return first.isEmpty() || second.isEmpty() || first.equals(second) || LISTED.contains(first + " " + second);
    }

    /** The folder of a feature; empty for a class outside of them. */
    private static String featureOf(JavaClass subject) {
        String folder = subject.getBaseComponentType().getPackageName() + ".";
        return folder.startsWith(FEATURES) && folder.length() > FEATURES.length()
                ? folder.substring(FEATURES.length(), folder.indexOf('.', FEATURES.length()))
                : "";
    }
}
