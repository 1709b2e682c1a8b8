package org.corelink.host.machine;

import org.corelink.shared.text.AddressRange;

/**
 * The machines that a firewall should let in.
 *
 * @param device the interface on which their packets arrive; empty if unknown
 * @param network what advice opens the ports for
 * @param addresses one node, or the whole network
 */
public record Senders(String device, AddressRange network, AddressRange addresses) {
    public static final Senders UNKNOWN = of("", AddressRange.read("0.0.0.0/0"));

    public static Senders of(String device, AddressRange network) {
        return new Senders(device, network, network);
    }

    Senders wholeNetwork() {
        return of(device, network);
    }

    /**
     * Whether a rule for this IPv4 range applies. One that lets only some of a network in counts, and one that only keeps some out doesn't.
     *
     * @throws IllegalArgumentException if it isn't a range
     */
    boolean matches(String rule, boolean isAllowing) {
        AddressRange range = AddressRange.read(rule);
        boolean coversAll = range.prefixBits() <= addresses.prefixBits() && range.contains(addresses.first());
        return coversAll || (isAllowing && addresses.contains(range.first()));
    }

    /** For an interface's name, or its start followed by {@code *} or {@code +}. In doubt, a rule lets them in. */
    boolean arriveOn(String name, boolean isAllowing) {
        if (device.isEmpty()) {
            return isAllowing && !name.equals("lo");
        }
        boolean isPrefix = name.endsWith("*") || name.endsWith("+");
        return isPrefix ? device.startsWith(name.substring(0, name.length() - 1)) : device.equals(name);
    }
}
