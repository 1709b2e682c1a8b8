package org.corelink.testing;

import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/** Selects the tests of the suite that the property {@code corelink.suite} names. Without it, as in an IDE, any test runs. */
public final class SuiteFilter implements PostDiscoveryFilter {
    private static final Set<String> NEEDS = Set.of("root", "browser", "programs");

    private final String suite = System.getProperty("corelink.suite", "");
    private final @Nullable Suites suites =
            suite.isEmpty() ? null : Suites.read(Path.of(System.getProperty("corelink.sources", "..")));

    @Override
    public FilterResult apply(TestDescriptor test) {
        if (suites == null || !(test.getSource().orElse(null) instanceof MethodSource method)) {
            return FilterResult.includedIf(true);
        }
        if (!suites.names().contains(suite)) {
            throw new IllegalArgumentException("There is no suite " + suite + ". Choose from " + suites.names());
        }
        String className = method.getJavaClass().getNestHost().getSimpleName();
        boolean hasNeeds = test.getTags().stream().anyMatch(tag -> NEEDS.contains(tag.getName()));
        return FilterResult.includedIf(suite.equals(suites.suiteOf(className, method.getMethodName(), hasNeeds)));
    }
}
