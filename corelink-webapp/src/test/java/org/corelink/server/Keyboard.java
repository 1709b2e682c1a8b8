package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/** Uses a page without a mouse. */
public record Keyboard(TestBrowser browser) {
    /** A person gives up after more. */
    private static final int MOST_STOPS = 30;

    /** Presses keys, or types text, wherever the focus is. */
    public void press(CharSequence... keys) {
        new Actions(browser.driver()).sendKeys(keys).perform();
    }

    /** Presses a key that opens another page. */
    public void leave(Keys key) {
        browser.leave(() -> press(key));
    }

    /** Presses the tabulator until a control with this name has the focus. */
    public void tabTo(String name) {
        for (int stop = 0; stop < MOST_STOPS; stop++) {
            press(Keys.TAB);
            if (focused().startsWith(name)) {
                return;
            }
        }
        assertThat(focused()).as("focus after %s stops", MOST_STOPS).startsWith(name);
    }

    /** The name of the control with the focus. */
    public String focused() {
        return String.valueOf(browser.run("""
            const { ariaLabel, labels, textContent } = document.activeElement;
            return (ariaLabel ?? labels?.[0]?.textContent ?? textContent).trim().replace(/\\s+/g, ' ')\
            """));
    }
}
