package org.corelink.cluster.health;

import org.corelink.shared.EnumWords;

/** How a problem looks on all pages. */
public enum Level {
    /** Red: lost or down. */
    BAD,
    /** Amber: works, but needs attention. */
    WARN,
    /** Grey: the values are outdated. */
    OLD,
    /** A remark: nothing is wrong now. */
    NOTE;

    /** Its name in the style sheet. */
    public String styleClass() {
        return EnumWords.of(this);
    }
}
