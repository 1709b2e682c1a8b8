package org.corelink.ui.context;

/**
 * The console of another node, which may have readings that are missing here.
 *
 * @param node its name
 * @param host its address
 * @param since when it was started, UTC seconds
 */
public record OtherConsole(String node, String host, long since) {}
