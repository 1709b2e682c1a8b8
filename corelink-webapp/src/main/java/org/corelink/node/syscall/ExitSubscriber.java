package org.corelink.node.syscall;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * Subscribes to {@link ExitEvents} and becomes the command in its arguments, which inherits the socket. That command can then give up
 * {@code CAP_NET_ADMIN}. A running JVM can't, because each thread has its own capabilities.
 */
public final class ExitSubscriber {
    private ExitSubscriber() {}

    public static void main(String[] command) {
        try (Arena arena = Arena.ofConfined()) {
            ExitEvents.subscribe()
                    .ifPresent(socket -> LibC.call(
                            "setenv",
                            arena.allocateFrom(ExitEvents.INHERITED).address(),
                            arena.allocateFrom(Integer.toString(socket.descriptor()))
                                    .address(),
                            1));
            MemorySegment arguments = arena.allocate(ValueLayout.ADDRESS, command.length + 1L);
            for (int i = 0; i < command.length; i++) {
                arguments.setAtIndex(ValueLayout.ADDRESS, i, arena.allocateFrom(command[i]));
            }
            LibC.call("execvp", arena.allocateFrom(command[0]).address(), arguments.address());
        }
        System.err.println("corelink: Can't run " + command[0] + ". Install the package util-linux.");
        System.exit(1);
    }
}
