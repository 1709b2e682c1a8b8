package org.corelink.ui.terminal;

import java.io.IOException;

/** A command that the server runs for a process on this node. */
public sealed interface LocalCommand {
    /** The name that the client sends. */
    String name();

    /** A command for callers who may see the cluster: accounts with a role, root, and the user who runs the server. */
    static LocalCommand forViewers(String name, Handler handler) {
        return new Simple(name, true, handler);
    }

    /** The same for a declared command. Its handler gets the parsed arguments. */
    static LocalCommand forViewers(CommandSyntax syntax, ParsedHandler handler) {
        return forViewers(syntax.verb(), syntax, handler);
    }

    static LocalCommand forViewers(String name, CommandSyntax syntax, ParsedHandler handler) {
        return forViewers(name, parsing(syntax, handler));
    }

    /** A declared command for every identified caller. The handler decides what the caller may do. */
    static LocalCommand forAnyone(CommandSyntax syntax, ParsedHandler handler) {
        return forAnyone(syntax.verb(), parsing(syntax, handler));
    }

    private static Handler parsing(CommandSyntax syntax, ParsedHandler handler) {
        return request -> {
            try {
                return handler.run(request, CommandArguments.parse(syntax, request.arguments()));
            } catch (CommandArguments.UnknownOptionException e) {
                return LocalReply.notUnderstood();
            } catch (CommandException e) {
                return LocalReply.failure(e.code(), String.valueOf(e.getMessage()))
                        .withPrintableError();
            }
        };
    }

    /** A command for every identified caller. The handler decides what the caller may do. */
    static LocalCommand forAnyone(String name, Handler handler) {
        return new Simple(name, false, handler);
    }

    /** One request and one reply. */
    record Simple(String name, boolean needsRole, Handler handler) implements LocalCommand {}

    /**
     * A protocol of {@code corelink run}, which stays connected while it waits in the GPU queue.
     *
     * @param name the first field that the client sends
     */
    record Queued(String name, QueueHandler handler) implements LocalCommand {}

    /** Runs on a thread of its own, and may block for a few seconds. */
    @FunctionalInterface
    interface Handler {
        LocalReply run(LocalRequest request) throws InterruptedException;
    }

    /** The same for a declared command. */
    @FunctionalInterface
    interface ParsedHandler {

        LocalReply run(LocalRequest request, CommandArguments arguments) throws CommandException, InterruptedException;
    }

    /** Runs on a thread of its own, and hands the connection over if the client has to wait. */
    @FunctionalInterface
    interface QueueHandler {
        void serve(LocalConnection connection) throws IOException, InterruptedException;
    }
}
