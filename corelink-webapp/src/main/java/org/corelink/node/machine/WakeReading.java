package org.corelink.node.machine;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a host can be woken from the network (Wake-on-LAN). Hardware addresses have 12 lower-case hexadecimal digits.
 *
 * @param addresses of the network cards that the cluster uses
 * @param isProven whether the host was woken once
 * @param woken addresses of hosts that this one has just woken
 */
public record WakeReading(List<String> addresses, boolean isProven, List<String> woken) {
    /** Nothing is known. */
    public static final WakeReading UNKNOWN = new WakeReading(List.of(), false, List.of());

    /** Longest text of {@link #asText}. */
    public static final int MAX_TEXT = 200;

    /** Most addresses in each list, so that the text has room for them. */
    private static final int MOST = 6;

    private static final Pattern ADDRESS = Pattern.compile("(?!0{12})[0-9a-f]{12}");
    private static final String PROVEN = "proven";
    private static final String WOKEN = "+";

    public WakeReading {
        addresses = valid(addresses);
        woken = valid(woken);
    }

    private static List<String> valid(List<String> addresses) {
        return addresses.stream()
                .filter(address -> ADDRESS.matcher(address).matches())
                .distinct()
                .limit(MOST)
                .toList();
    }

    /** The addresses as people write them: {@code 3c:ec:ef:00:11:22}. */
    public List<String> writtenAddresses() {
        return addresses.stream()
                .map(address ->
                        HexFormat.ofDelimiter(":").formatHex(HexFormat.of().parseHex(address)))
                .toList();
    }

    /** {@code "3cecef001122 proven +3cecef001133"}. */
    public String asText() {
        return Stream.of(
                        addresses.stream(),
                        isProven ? Stream.of(PROVEN) : Stream.<String>empty(),
                        woken.stream().map(WOKEN::concat))
                .flatMap(words -> words)
                .collect(Collectors.joining(" "));
    }

    /** Reads {@link #asText} without the words that only later releases know. */
    public static WakeReading of(String text) {
        List<String> addresses = new ArrayList<>();
        List<String> woken = new ArrayList<>();
        List<String> words = List.of(text.split(" ", -1));
        words.forEach(word -> {
            if (word.startsWith(WOKEN)) {
                woken.add(word.substring(1));
            } else {
                addresses.add(word);
            }
        });
        return new WakeReading(addresses, words.contains(PROVEN), woken);
    }
}
