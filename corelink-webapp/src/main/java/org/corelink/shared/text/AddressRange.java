package org.corelink.shared.text;

import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;

/**
 * All addresses that begin with the same bits, written as {@code 10.1.0.0/16} or {@code fd00::/8}; a single address without a
 * length stands for itself.
 *
 * @param first one address of the range
 * @param prefixBits how many leading bits all of them share
 */
public record AddressRange(InetAddress first, int prefixBits) {
    /** No private range is larger. */
    private static final int LEAST_BITS = 8;

    /** Before the address in {@code ::ffff:10.1.2.0/120}. */
    private static final int MAPPED_BITS = 96;

    public AddressRange {
        int bits = first.getAddress().length * Byte.SIZE;
        if (prefixBits < 0 || prefixBits > bits) {
            throw new IllegalArgumentException(first.getHostAddress() + "/" + prefixBits
                    + " has an invalid prefix length. It must be between 0 and " + bits);
        }
    }

    /**
     * Reads {@code 10.1.0.0/16}, {@code 10.1.0.0/255.255.0.0} or a single address.
     *
     * @throws IllegalArgumentException if the text is anything else; the message names the reason
     */
    public static AddressRange parse(String typed) {
        String text = TypedText.syntax(typed);
        AddressRange range = read(text);
        if (range.prefixBits < LEAST_BITS && !range.isFirst()) {
            throw new IllegalArgumentException("\"" + text
                    + "\" covers a much larger range than its address suggests. Use " + range.first.getHostAddress()
                    + " for this address only, or " + range.first.getHostAddress() + "/24 for its subnet");
        }
        return range;
    }

    /** The range of this length that contains an address, named by its first address. */
    public static AddressRange around(InetAddress address, int prefixBits) {
        return new AddressRange(plain(new AddressRange(address, prefixBits).shared(address)), prefixBits);
    }

    /** The address with these 4 or 16 bytes, without a name and a zone. */
    public static InetAddress plain(byte[] bytes) {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("an IP address must be 4 or 16 bytes, not " + bytes.length, e);
        }
    }

    /** Whether the address has no bits besides those that all addresses of the range share. */
    private boolean isFirst() {
        return Arrays.equals(shared(first), first.getAddress());
    }

    /**
     * The same for ranges that other programs read too, also with a length that does not fit the address.
     *
     * @throws IllegalArgumentException as {@link #parse}
     */
    public static AddressRange read(String text) {
        String[] parts = text.split("/", 2);
        InetAddress address = address(parts[0], text);
        int bits = address.getAddress().length * Byte.SIZE;
        if (parts.length == 1) {
            requireHost(address);
            return new AddressRange(address, bits);
        }
        if (parts[1].matches("\\d{1,3}")) {
            int length = Integer.parseInt(parts[1]);
            boolean isMapped = address instanceof Inet4Address && parts[0].indexOf(':') >= 0 && length > bits;
            return new AddressRange(address, isMapped ? length - MAPPED_BITS : length);
        }
        BigInteger mask = new BigInteger(1, address(parts[1], text).getAddress());
        int length = mask.bitCount();
        if (!mask.equals(BigInteger.ONE.shiftLeft(bits).subtract(BigInteger.ONE.shiftLeft(bits - length)))) {
            throw invalid(text);
        }
        return new AddressRange(address, length);
    }

    /** No client has the address 0.0.0.0, nor that of a mask such as 255.255.0.0. */
    private static void requireHost(InetAddress address) {
        int first = Byte.toUnsignedInt(address.getAddress()[0]);
        if (address.isAnyLocalAddress() || (address instanceof Inet4Address && first == 0xFF)) {
            throw new IllegalArgumentException("\"" + address.getHostAddress()
                    + "\" isn't a host address. Use a range with a prefix length, such as 10.1.0.0/16, or "
                    + (first == 0xFF ? "10.1.0.0/255.255.0.0" : address.getHostAddress() + "/0 for all addresses"));
        }
    }

    private static InetAddress address(String part, String text) {
        // Java reads 10.1 as 10.0.0.1.
        if (part.indexOf(':') < 0 && !part.matches("(\\d{1,3}\\.){3}\\d{1,3}")) {
            throw invalid(text);
        }
        try {
            return InetAddress.ofLiteral(part);
        } catch (IllegalArgumentException e) {
            throw invalid(text);
        }
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException(
                "\"" + text + "\" must be an IP address or range, such as 10.1.0.0/16 or 10.1.0.0/255.255.0.0");
    }

    /** For example {@code 10.1.0.0/16}. */
    @Override
    public String toString() {
        return first.getHostAddress() + "/" + prefixBits;
    }

    /** Whether an address is in it. IPv4 addresses are in no range of IPv6. */
    public boolean contains(InetAddress address) {
        return address.getAddress().length == first.getAddress().length
                && Arrays.equals(shared(address), shared(first));
    }

    /** As many bytes as an address has, with a 1 for each shared bit. */
    public byte[] mask() {
        byte[] mask = new byte[first.getAddress().length];
        for (int i = 0; i < prefixBits; i++) {
            mask[i / Byte.SIZE] |= (byte) (0x80 >> (i % Byte.SIZE));
        }
        return mask;
    }

    /** The address with a 0 for each bit after the prefix. */
    private byte[] shared(InetAddress address) {
        byte[] bytes = address.getAddress();
        byte[] mask = mask();
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] &= mask[i];
        }
        return bytes;
    }
}
