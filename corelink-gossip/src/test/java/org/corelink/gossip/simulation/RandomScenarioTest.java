package org.corelink.gossip.simulation;

import org.corelink.testing.Seeds;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many {@link Seeds} of {@link RandomScenario}, whose event traces are compared with {@link Fingerprints}. */
class RandomScenarioTest {
    private static final int QUICK_SEEDS = 13;
    private static final Fingerprints FINGERPRINTS = Fingerprints.load();

    /**
     * Each of these seeds has found a fault that no other test showed: a node that had moved was probed at its former
     * address for as long as multicast was lost; once it came back sealed, once only its beats arrived. After a
     * copy of its identity had started, a node got no answers, and confirmed other nodes as down. After a
     * partition, a node continued with its old probes.
     */
    @ParameterizedTest
    @ValueSource(longs = {1_194, 2_576, 10_248, 12_294, 12_462, 20_154, 49_079, 61_592})
    void seedThatHasFoundAFaultPasses(long seed) {
        play(seed);
    }

    @Test
    void rulesHoldWhateverTheNetworkDoes() {
        Seeds.check(getClass(), 0, QUICK_SEEDS, RandomScenarioTest::play);
    }

    @Test
    void rulesHoldForAThousandSeeds() {
        Seeds.check(getClass(), QUICK_SEEDS, Fingerprints.SEEDS, RandomScenarioTest::play);
    }

    @AfterAll
    static void saveFingerprints() {
        FINGERPRINTS.save();
    }

    private static void play(long seed) {
        RandomScenario scenario = new RandomScenario(seed);
        String fingerprint;
        try {
            fingerprint = scenario.play();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(scenario.story().toString(), e);
        }
        FINGERPRINTS.difference(seed, fingerprint).ifPresent(difference -> {
            throw new AssertionError(difference);
        });
    }
}
