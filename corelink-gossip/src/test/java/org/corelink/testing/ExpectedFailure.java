package org.corelink.testing;

import org.opentest4j.TestAbortedException;

/** Marks an assertion of the right result that fails because of a known bug. */
public final class ExpectedFailure {
    private ExpectedFailure() {}

    /**
     * Ends the test, so it must be the last statement. The test is reported as skipped while the assertion fails, and fails once the
     * assertion holds. Keep the setup outside, or its failure would be taken for the bug.
     */
    public static void expectFailure(String bug, Runnable assertion) {
        try {
            assertion.run();
        } catch (AssertionError e) {
            throw new TestAbortedException("expected failure: " + bug, e);
        }
        throw new AssertionError("This bug seems to be fixed, so remove expectFailure: " + bug);
    }
}
