package org.corelink.feature.alert.notify;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.syscall.TerminalDevice;
import org.corelink.shared.Impure;
import org.corelink.shared.PrintableText;

/** The terminals of this host's users. Root can write to all of them, other users to their own. */
@Impure
public final class Terminals {
    private static final int LONGEST_LINE = 500;

    private Terminals() {}

    /** A terminal with its owner, and when somebody last typed there. */
    private record Terminal(Path device, PosixFileAttributes attributes) {
        /** As for {@code write}, the command {@code mesg n} refuses messages. Where terminals are private by default, that is no choice. */
        boolean accepts(String user, boolean isPrivateByDefault) {
            return attributes.owner().getName().equals(user)
                    && (isPrivateByDefault || attributes.permissions().contains(PosixFilePermission.GROUP_WRITE));
        }
    }

    /** Writes a message to the terminal that the user has used last. */
    public static Response write(Path folder, String user, Notification message) {
        // Since systemd 258, new terminals have mode 0600.
        boolean isPrivateByDefault = LinuxProcess.self().mounts().stream()
                .filter(mount -> mount.point().equals(folder.toString()))
                .reduce((_, later) -> later)
                .filter(mount -> mount.options().contains("mode=600"))
                .isPresent();
        Optional<Terminal> terminal = TerminalDevice.list(folder).stream()
                .flatMap(device -> terminal(device).stream())
                .filter(each -> each.accepts(user, isPrivateByDefault))
                .max(Comparator.comparing(each -> each.attributes().lastAccessTime()));
        if (terminal.isEmpty()) {
            return Response.failed(user + " has no terminal on this node that accepts messages (mesg y)");
        }
        try {
            TerminalDevice.write(terminal.get().device(), text(message));
            return Response.accepted("written to " + terminal.get().device());
        } catch (IOException e) {
            return Response.failed(ChannelClient.reason(e));
        }
    }

    private static Optional<Terminal> terminal(Path device) {
        try {
            return Optional.of(new Terminal(device, Files.readAttributes(device, PosixFileAttributes.class)));
        } catch (IOException e) {
            // It was closed.
            return Optional.empty();
        }
    }

    /** Control characters could change the terminal. A program there may have turned off the translation of line ends. */
    private static String text(Notification message) {
        String own = message.source().address();
        return "\r\n\007"
                + (message.title() + "\n" + Markup.NONE.format(message.text(), own))
                        .lines()
                        .map(line -> PrintableText.clean(line, LONGEST_LINE))
                        .collect(Collectors.joining("\r\n"))
                + "\r\n";
    }
}
