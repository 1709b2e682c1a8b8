package org.corelink.feature.drift;

import org.corelink.shared.EnumWords;

/** What is compared, in the order of the list. */
public enum Trait {
    IDLE_TEMPERATURE,
    IDLE_POWER,
    LOAD_TEMPERATURE,
    DRIVER,
    KERNEL,
    VBIOS,
    POWER_LIMIT,
    PCIE,
    LINK;

    /** Its name in the API and in the stored file, and the end of the key of its label. */
    public String word() {
        return EnumWords.of(this);
    }

    /** Whether it is a reading, which changes all the time. */
    boolean isMeasured() {
        return this == IDLE_TEMPERATURE || this == IDLE_POWER || this == LOAD_TEMPERATURE;
    }
}
