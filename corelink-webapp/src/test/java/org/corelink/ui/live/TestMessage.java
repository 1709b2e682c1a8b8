package org.corelink.ui.live;

/** Messages of tests for all open pages. */
public final class TestMessage {
    private TestMessage() {}

    /** A message with this content in place of an update. */
    public static LiveMessage of(byte[] content) {
        return new LiveMessage(_ -> content);
    }

    /** The message as pages receive it by server-sent events and long polling. */
    public static String text(LiveMessage message) {
        return message.form(false).text();
    }
}
