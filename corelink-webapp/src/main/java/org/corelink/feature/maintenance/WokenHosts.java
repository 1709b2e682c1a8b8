package org.corelink.feature.maintenance;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.shared.PrivateFile;

/**
 * The file with the hosts that were woken, which console and {@code corelink --wake} write. A line has a hardware address, and when its host
 * was woken last: {@code 3cecef001122 1796468400}.
 *
 * @param data the data folder of the console
 */
public record WokenHosts(Path data) {
    private static final String FILE = "woken-hosts";
    private static final int MOST = 500;
    private static final int MAX_BYTES = 64 * 1024;
    private static final Pattern LINE = Pattern.compile("(?m)^([0-9a-f]{12}) ([0-9]{1,11})$");

    /** The time of each address, the oldest entry first. */
    Map<String, Instant> read() throws IOException {
        byte[] content = PrivateFile.read(data.resolve(FILE), MAX_BYTES).orElse(new byte[0]);
        Map<String, Instant> times = new LinkedHashMap<>();
        Matcher line = LINE.matcher(new String(content, StandardCharsets.US_ASCII));
        while (line.find()) {
            times.put(line.group(1), Instant.ofEpochSecond(Long.parseLong(line.group(2))));
        }
        return times;
    }

    /** Adds a host that was woken now. */
    public void add(List<String> addresses, Instant now) throws IOException {
        Map<String, Instant> times = read();
        addresses.forEach(address -> {
            times.remove(address);
            times.put(address, now);
        });
        String text = times.entrySet().stream()
                .skip(Math.max(0, times.size() - MOST))
                .map(each -> each.getKey() + " " + each.getValue().getEpochSecond() + "\n")
                .collect(Collectors.joining());
        PrivateFile.replace(data.resolve(FILE), text.getBytes(StandardCharsets.US_ASCII));
    }
}
